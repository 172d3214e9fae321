package dev.trimaran.testsupport;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.attribute.MethodParametersAttribute;

/** This project compiles with {@code -parameters}, but many applications do not. */
public final class ParameterNames {

  private static final class Loader extends ClassLoader {
    Loader(ClassLoader parent) {
      super(parent);
    }

    Class<?> define(byte[] classFile) {
      return defineClass(null, classFile, 0, classFile.length);
    }
  }

  private ParameterNames() {}

  /**
   * Loads a copy of a class as if it had been compiled without {@code -parameters}, and calls the
   * copy's constructor.
   *
   * @param type a public top-level class with one public constructor
   */
  public static Object newInstanceWithout(Class<?> type, Object... arguments) {
    try (InputStream in =
        requireNonNull(type.getResourceAsStream(type.getSimpleName() + ".class"))) {
      var withoutNames =
          ClassTransform.transformingMethods(
              MethodTransform.dropping(MethodParametersAttribute.class::isInstance));
      ClassFile files = ClassFile.of();
      byte[] copy = files.transformClass(files.parse(in.readAllBytes()), withoutNames);
      Class<?> loaded = new Loader(type.getClassLoader()).define(copy);
      return loaded.getConstructors()[0].newInstance(arguments);
    } catch (IOException | ReflectiveOperationException e) {
      throw new IllegalStateException("cannot copy " + type, e);
    }
  }
}
