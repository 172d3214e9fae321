package dev.trimaran.rules;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.CompositeArchRule;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.security.MessageDigest;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A core is pure logic. It uses no I/O, thread, lock, clock, logger, unseeded randomness or
 * reflection. {@code MessageDigest} is allowed, because a hash depends only on its input. So is
 * {@code HeapSizes}, which depends only on its input and the constant size of the heap.
 */
final class Purity {

  /** Packages of the JDK a core may use; {@code java.lang} with the exceptions below. */
  private static final Set<String> PACKAGES =
      Set.of(
          "java.lang",
          "java.lang.annotation",
          "java.lang.invoke",
          "java.lang.runtime",
          "java.math",
          "java.nio",
          "java.nio.charset",
          "java.util",
          "java.util.function",
          "java.util.regex",
          "java.util.stream",
          "org.jspecify.annotations");

  private static final Set<String> CLASSES =
      Set.of(
          "java.lang.ClassLoader",
          "java.lang.InheritableThreadLocal",
          "java.lang.Process",
          "java.lang.ProcessBuilder",
          "java.lang.ProcessHandle",
          "java.lang.Runtime",
          "java.lang.ScopedValue",
          "java.lang.Thread",
          "java.lang.ThreadGroup",
          "java.lang.ThreadLocal",
          "java.util.Random",
          "java.util.Scanner",
          "java.util.ServiceLoader",
          "java.util.SplittableRandom",
          "java.util.Timer",
          "java.util.UUID");

  private static final Set<String> CALLS =
      Set.of(
          "java.lang.Class.forName",
          "java.lang.Class.getDeclaredMethods",
          "java.lang.Class.getMethods",
          "java.lang.Math.random",
          "java.lang.Object.notify",
          "java.lang.Object.notifyAll",
          "java.lang.Object.wait",
          "java.lang.System.currentTimeMillis",
          "java.lang.System.exit",
          "java.lang.System.getProperty",
          "java.lang.System.getenv",
          "java.lang.System.identityHashCode",
          "java.lang.System.nanoTime",
          "java.util.Collections.shuffle");

  private Purity() {}

  /**
   * Classes below {@code core} may use the JDK packages listed above, each other, and three parts
   * of {@code base}: the value types, the codec, and injected randomness, which is the only port
   * without side effects. They may also use {@code otherCores}, which this rule checks separately.
   */
  static ArchRule ofImports(String core, String base, String... otherCores) {
    return ArchRuleDefinition.noClasses()
        .that()
        .resideInAPackage(core + "..")
        .should()
        .dependOnClassesThat(
            new DescribedPredicate<>("do more than decide") {
              @Override
              public boolean test(JavaClass type) {
                JavaClass element = type.getBaseComponentType();
                String name = element.getPackageName();
                boolean own =
                    name.equals(base)
                        || name.equals(base + ".codec")
                        || name.equals(base + ".random")
                        || element.getName().equals(base + ".port.Randomness")
                        || element.getName().equals(base + ".memory.HeapSizes")
                        || (name + ".").startsWith(core + ".")
                        || Stream.of(otherCores).anyMatch(other -> name.startsWith(other + "."));
                boolean allowed =
                    element.isPrimitive()
                        || own
                        || PACKAGES.contains(name)
                        || element.isEquivalentTo(MessageDigest.class);
                return !allowed || CLASSES.contains(element.getName());
              }
            });
  }

  /** Classes below {@code core} do not read a clock, block or inspect their environment. */
  static ArchRule ofCalls(String core) {
    return ArchRuleDefinition.noClasses()
        .that()
        .resideInAPackage(core + "..")
        .should()
        .accessTargetWhere(
            new DescribedPredicate<>("reads a clock, waits or looks around") {
              @Override
              public boolean test(JavaAccess<?> access) {
                AccessTarget target = access.getTarget();
                return CALLS.contains(target.getOwner().getName() + "." + target.getName());
              }
            });
  }

  static ArchRule ofLocks(String core) {
    return ArchRuleDefinition.noMethods()
        .that()
        .areDeclaredInClassesThat()
        .resideInAPackage(core + "..")
        .should()
        .haveModifier(JavaModifier.SYNCHRONIZED);
  }

  /** The classes of a core have no mutable static state. */
  static ArchRule ofStatics(String core) {
    return ArchRuleDefinition.fields()
        .that()
        .areDeclaredInClassesThat()
        .resideInAPackage(core + "..")
        .and()
        .areStatic()
        .should()
        .beFinal();
  }

  /**
   * The classes of {@code base} start no thread and wait for none. Its TLS package implements JDK
   * interfaces that mention sockets and that many threads call, so it may use those types and
   * concurrent collections, but no executor. Its hosting package needs URLs and the context class
   * loader, but may not create a thread or a socket. {@code WindowsRetries} sleeps within a file
   * operation, which blocks anyway. {@code DnsChannels} passes its lookups to an executor of gRPC.
   */
  static ArchRule ofBase(String base) {
    ArchRule withoutThreads =
        ArchRuleDefinition.noClasses()
            .that()
            .resideInAPackage(base + "..")
            .and()
            .resideOutsideOfPackage(base + ".hosting")
            .and()
            .doNotHaveFullyQualifiedName(base + ".file.WindowsRetries")
            .and()
            .haveNameNotMatching(".*\\.net\\.DnsChannels.*")
            .should()
            .dependOnClassesThat()
            .haveNameMatching(
                "java\\.lang\\.Thread|java\\.util\\.concurrent\\.(?!ConcurrentHashMap|atomic\\.).*");
    ArchRule onlyLoading =
        ArchRuleDefinition.noClasses()
            .that()
            .resideInAPackage(base + ".hosting")
            .should()
            .dependOnClassesThat()
            .haveNameMatching("java\\.(util\\.concurrent\\.|nio\\.channels\\.|net\\.(?!UR[IL])).*")
            .orShould()
            .accessTargetWhere(
                DescribedPredicate.<JavaAccess<?>>describe(
                    "a thread is controlled",
                    access ->
                        access.getTargetOwner().isEquivalentTo(Thread.class)
                            && !access.getName().matches("currentThread|[gs]etContextClassLoader")))
            .allowEmptyShould(true);
    return CompositeArchRule.of(withoutThreads)
        .and(onlyLoading)
        .and(withoutConcurrencyOrNetwork(base));
  }

  /**
   * The package {@code net} prepares connections for clients. File channels are allowed, because
   * the JDK has no other way to sync a directory. The comparison of values only inspects an
   * application's URLs and atomic references.
   */
  private static ArchRule withoutConcurrencyOrNetwork(String base) {
    return ArchRuleDefinition.noClasses()
        .that()
        .resideInAPackage(base + "..")
        .and()
        .resideOutsideOfPackages(base + ".tls", base + ".hosting", base + ".memory", base + ".net")
        .and()
        .doNotHaveFullyQualifiedName(base + ".reflect.Comparison")
        .should()
        .dependOnClassesThat(
            JavaClass.Predicates.resideInAnyPackage(
                    "java.util.concurrent..", "java.net..", "java.nio.channels..")
                .and(
                    DescribedPredicate.not(
                        JavaClass.Predicates.belongToAnyOf(FileChannel.class, Channels.class))));
  }
}
