package dev.trimaran.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Most modules are compiled against protobuf 4, but an application may run them with protobuf 3.
 */
@Tag("slow")
class ProtobufLinkageTest {
  private static final String PROTOBUF = "com/google/protobuf/";
  private static final Path ROOT = Path.of("../..");

  private final Map<String, ClassModel> classes = new HashMap<>();
  private final Map<String, ClassModel> jdk = new HashMap<>();

  @Test
  void theLibrariesUseOnlyClassesAndMembersOfProtobuf3() throws IOException {
    try (Stream<Path> jars = Files.list(ROOT.resolve("raft/client/target/dependency"));
        var runtime = FileSystems.newFileSystem(jars.findFirst().orElseThrow())) {
      add(runtime.getPath("/"));
    }
    for (String module :
        Set.of(
            "raft/client",
            "api/client",
            "api/embedded",
            "api/spring-boot",
            "event-sourcing/client",
            "event-sourcing/node",
            "event-sourcing/toolkit",
            "event-sourcing/embedded")) {
      add(ROOT.resolve(module + "/target/classes/dev"));
    }
    Set<String> missing = new TreeSet<>();
    classes.forEach((name, type) -> {
      for (PoolEntry entry : type.constantPool()) {
        if (!name.startsWith(PROTOBUF) && isMissing(entry)) {
          missing.add(name + " uses " + entry);
        }
      }
    });
    assertThat(classes)
        .containsKey("dev/trimaran/raft/client/etcd/PutRequest")
        .doesNotContainKey(PROTOBUF + "RuntimeVersion");
    assertThat(missing).isEmpty();
  }

  private void add(Path root) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.filter(each -> each.toString().endsWith(".class")).toList()) {
        ClassModel type = ClassFile.of().parse(file);
        classes.put(type.thisClass().asInternalName(), type);
      }
    }
  }

  private boolean isMissing(PoolEntry entry) {
    return switch (entry) {
      case ClassEntry type ->
          type.asInternalName().startsWith(PROTOBUF) && !classes.containsKey(type.asInternalName());
      case MemberRefEntry member ->
          hierarchy(member.owner())
                  .anyMatch(type -> type.thisClass().asInternalName().startsWith(PROTOBUF))
              && hierarchy(member.owner()).noneMatch(type -> declares(type, member));
      default -> false;
    };
  }

  private static boolean declares(ClassModel type, MemberRefEntry member) {
    return Stream.concat(
            type.methods().stream().map(each -> each.methodName() + " " + each.methodType()),
            type.fields().stream().map(each -> each.fieldName() + " " + each.fieldType()))
        .anyMatch((member.name() + " " + member.type())::equals);
  }

  private Stream<ClassModel> hierarchy(ClassEntry entry) {
    String name = entry.asInternalName();
    ClassModel type =
        name.startsWith("java/")
            ? jdk.computeIfAbsent(name, ProtobufLinkageTest::fromJdk)
            : classes.get(name);
    if (type == null) {
      return Stream.empty();
    }
    Stream<ClassEntry> parents =
        Stream.concat(type.superclass().stream(), type.interfaces().stream());
    return Stream.concat(Stream.of(type), parents.flatMap(this::hierarchy));
  }

  private static ClassModel fromJdk(String name) {
    try (InputStream in = ClassLoader.getSystemResourceAsStream(name + ".class")) {
      return ClassFile.of().parse(Objects.requireNonNull(in).readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
