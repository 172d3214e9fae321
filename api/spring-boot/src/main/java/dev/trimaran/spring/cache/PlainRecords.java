package dev.trimaran.spring.cache;

import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.Handle;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.util.ClassUtils;

/**
 * Recognizes records whose {@code equals} and {@code hashCode} the compiler has generated. Only the
 * class file shows that: the generated methods are final, but a programmer's methods can be too.
 */
final class PlainRecords {
  private static final ClassValue<Boolean> IS_PLAIN =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return inspect(type);
        }
      };

  private PlainRecords() {}

  static boolean contains(Record row) {
    return IS_PLAIN.get(row.getClass());
  }

  private static boolean inspect(Class<?> type) {
    try (InputStream file = type.getResourceAsStream(ClassUtils.getClassFileName(type))) {
      return generatedMethods(new ClassReader(file)).containsAll(Set.of("equals", "hashCode"));
    } catch (IOException | RuntimeException e) {
      return false; // Any record can be treated as if it had its own methods, only more slowly.
    }
  }

  private static Set<String> generatedMethods(ClassReader file) {
    Set<String> names = new HashSet<>();
    var calls =
        new MethodVisitor(SpringAsmInfo.ASM_VERSION) {
          @Override
          public void visitInvokeDynamicInsn(
              String name, String descriptor, Handle bootstrap, Object... arguments) {
            if (bootstrap.getOwner().equals("java/lang/runtime/ObjectMethods")) {
              names.add(name);
            }
          }
        };
    file.accept(
        new ClassVisitor(SpringAsmInfo.ASM_VERSION) {
          @Override
          public MethodVisitor visitMethod(
              int access,
              String name,
              String descriptor,
              @Nullable String signature,
              String @Nullable [] exceptions) {
            return calls;
          }
        },
        ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    return names;
  }
}
