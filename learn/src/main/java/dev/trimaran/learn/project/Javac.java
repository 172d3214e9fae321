package dev.trimaran.learn.project;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.file.TextInput;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.ForwardingJavaFileObject;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/**
 * Runs the JDK's compiler on source files as {@link TextInput} reads them, because the compiler
 * alone rejects a byte order mark. This class is separate from {@link Compilation} because a
 * runtime without the compiler's modules cannot load it.
 */
final class Javac extends ForwardingJavaFileManager<StandardJavaFileManager> {

  private Javac(StandardJavaFileManager files) {
    super(files);
  }

  /** Returns whether the files compiled. The compiler's errors are written to {@code messages}. */
  static boolean run(List<String> options, Path sourceRoot, List<Path> sources, Writer messages)
      throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (var files = new Javac(compiler.getStandardFileManager(null, null, UTF_8))) {
      // The option -sourcepath would split a directory name that contains a colon.
      files.fileManager.setLocationFromPaths(StandardLocation.SOURCE_PATH, List.of(sourceRoot));
      var units = decoded(files.fileManager.getJavaFileObjectsFromPaths(sources));
      return compiler.getTask(messages, files, null, options, null, units).call();
    }
  }

  @Override
  public Iterable<JavaFileObject> list(
      Location location, String packageName, Set<JavaFileObject.Kind> kinds, boolean recurse)
      throws IOException {
    return decoded(super.list(location, packageName, kinds, recurse));
  }

  @Override
  public String inferBinaryName(Location location, JavaFileObject file) {
    return super.inferBinaryName(location, file instanceof Source source ? source.file() : file);
  }

  private static List<JavaFileObject> decoded(Iterable<? extends JavaFileObject> files) {
    List<JavaFileObject> result = new ArrayList<>();
    for (JavaFileObject file : files) {
      result.add(file.getKind() == JavaFileObject.Kind.SOURCE ? new Source(file) : file);
    }
    return result;
  }

  private static final class Source extends ForwardingJavaFileObject<JavaFileObject> {

    Source(JavaFileObject file) {
      super(file);
    }

    JavaFileObject file() {
      return fileObject;
    }

    @Override
    public CharSequence getCharContent(boolean ignoreEncodingErrors) throws IOException {
      try (InputStream in = openInputStream()) {
        return String.join("\n", TextInput.lines(in, getName()));
      }
    }
  }
}
