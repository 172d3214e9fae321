package dev.trimaran.apichaos.values;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonAlias;
import dev.trimaran.apichaos.values.ValueType.Container;
import dev.trimaran.apichaos.values.ValueType.Enumeration;
import dev.trimaran.apichaos.values.ValueType.Instance;
import dev.trimaran.apichaos.values.ValueType.Kind;
import dev.trimaran.apichaos.values.ValueType.Member;
import dev.trimaran.apichaos.values.ValueType.Scalar;
import dev.trimaran.apichaos.values.ValueType.Sealed;
import dev.trimaran.apichaos.values.ValueType.Shape;
import dev.trimaran.apichaos.values.ValueType.Struct;
import dev.trimaran.base.reflect.TypeCaches;
import dev.trimaran.raft.typed.TypedMachine;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/** The classes of a batch of pairs, because starting the compiler costs more than a pair. */
final class CompiledClasses implements AutoCloseable {
  private final Path directory;
  private final URLClassLoader loader;

  CompiledClasses(Path parent, List<Version.Pair> pairs) throws IOException, URISyntaxException {
    directory = Files.createTempDirectory(parent, "classes");
    var withNames = new StringBuilder(JavaSource.IMPORTS);
    var withoutNames = new StringBuilder(JavaSource.IMPORTS);
    for (Version.Pair pair : pairs) {
      for (Version version : List.of(pair.before(), pair.after())) {
        if (!version.isKotlin()) {
          (version.hasParameterNames() ? withNames : withoutNames)
              .append(JavaSource.of(version, RaftPlaces.usesNode(pair)));
        }
      }
    }
    compile(withNames, "-parameters");
    compile(withoutNames);
    URL kotlin = requireNonNull(getClass().getResource("/kotlin/versions.jar"));
    loader =
        new URLClassLoader(
            new URL[] {directory.toUri().toURL(), kotlin}, getClass().getClassLoader());
  }

  private void compile(CharSequence source, String... flags)
      throws IOException, URISyntaxException {
    Path file = Files.writeString(directory.resolve("Versions.java"), source);
    String libraries = jarOf(JsonAlias.class) + File.pathSeparator + jarOf(TypedMachine.class);
    String[] arguments =
        Stream.concat(
                Stream.of(flags), Stream.of("-proc:none", "-g", "-cp", libraries, file.toString()))
            .toArray(String[]::new);
    var errors = new ByteArrayOutputStream();
    int status = ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments);
    assertThat(status).withFailMessage(() -> errors.toString(UTF_8)).isZero();
  }

  private static Path jarOf(Class<?> type) throws URISyntaxException {
    return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
  }

  Class<?> load(Version version, String name) {
    try {
      return loader.loadClass(version.holder() + "$" + name);
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Creates the object that a description stands for. */
  Object create(Version version, Instance instance) {
    Struct struct = instance.type();
    List<Member> members = struct.members();
    @Nullable Object[] values = new Object[members.size()];
    for (int i = 0; i < values.length; i++) {
      values[i] =
          create(version, members.get(i).type(), instance.values().get(members.get(i).name()));
    }
    Class<?> type = load(version, struct.source());
    try {
      if (struct.shape() != Shape.DATA) {
        return constructor(type, values.length).newInstance(values);
      }
      Object object = constructor(type, 0).newInstance();
      for (int i = 0; i < values.length; i++) {
        Field field = type.getDeclaredField(members.get(i).name());
        field.setAccessible(true);
        field.set(object, values[i]);
      }
      return object;
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Constructor<?> constructor(Class<?> type, int parameters) {
    Constructor<?> found =
        Stream.of(type.getDeclaredConstructors())
            .filter(each -> each.getParameterCount() == parameters)
            .findFirst()
            .orElseThrow();
    found.setAccessible(true);
    return found;
  }

  private @Nullable Object create(Version version, ValueType type, @Nullable Object value) {
    if (value == null) {
      return type.is(Kind.OPTIONAL) ? Optional.empty() : null;
    }
    return switch (type) {
      case Scalar _ -> value;
      case Struct _, Sealed _ -> create(version, (Instance) value);
      case Enumeration(String name, List<String> constants) ->
          requireNonNull(load(version, name).getEnumConstants())[
              constants.indexOf(value.toString())];
      case Container container -> createContainer(version, container, value);
    };
  }

  private Object createContainer(Version version, Container type, Object value) {
    return switch (type.kind()) {
      case OPTIONAL -> Optional.ofNullable(create(version, type.element(), value));
      case LIST, SET ->
          ((List<?>) value)
              .stream()
                  .map(element -> requireNonNull(create(version, type.element(), element)))
                  .collect(
                      Collectors.toCollection(
                          () -> type.is(Kind.SET) ? new LinkedHashSet<>() : new ArrayList<>()));
      case MAP -> {
        Map<Object, @Nullable Object> entries = new LinkedHashMap<>();
        ((Map<?, ?>) value)
            .forEach((key, element) -> entries.put(key, create(version, type.element(), element)));
        yield entries;
      }
    };
  }

  @Override
  public void close() throws IOException {
    // The mappers would keep the loader reachable, and Jackson copies its cache for each new class.
    TypeCaches.clear();
    loader.close();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
