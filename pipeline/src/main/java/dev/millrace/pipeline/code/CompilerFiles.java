package dev.millrace.pipeline.code;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import org.jspecify.annotations.Nullable;

/** Gives the compiler its sources from memory, and takes its classes. Not thread-safe. */
final class CompilerFiles extends ForwardingJavaFileManager<StandardJavaFileManager> {

    private final List<Input> neighbours;
    private final Map<String, byte[]> classes = new HashMap<>();

    CompilerFiles(StandardJavaFileManager standard, List<SourceFile> neighbours) {
        super(standard);
        this.neighbours = neighbours.stream().map(Input::new).toList();
    }

    /** A source file as the compiler takes it. */
    static final class Input extends SimpleJavaFileObject {

        private final SourceFile file;
        private final String packageName;

        Input(SourceFile file) {
            super(file.path().toUri(), Kind.SOURCE);
            this.file = file;
            this.packageName = file.packageName();
        }

        Path path() {
            return file.path();
        }

        @Override
        public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            if (file.failure() != null) {
                throw file.failure();
            }
            return file.text();
        }
    }

    /** Returns the class files by their names in a jar. */
    Map<String, byte[]> classes() {
        return classes;
    }

    /** Without a source path, the compiler would look for sources in the libraries. */
    @Override
    public boolean hasLocation(Location location) {
        return location == StandardLocation.SOURCE_PATH || super.hasLocation(location);
    }

    @Override
    public Iterable<JavaFileObject> list(
            Location location, String packageName, Set<JavaFileObject.Kind> kinds, boolean recurse) throws IOException {
        if (location != StandardLocation.SOURCE_PATH) {
            return super.list(location, packageName, kinds, recurse);
        }
        return neighbours.stream()
                .filter(input -> kinds.contains(input.getKind()) && input.packageName.equals(packageName))
                .map(JavaFileObject.class::cast)
                .toList();
    }

    @Override
    public @Nullable JavaFileObject getJavaFileForInput(Location location, String className, JavaFileObject.Kind kind)
            throws IOException {
        return location == StandardLocation.SOURCE_PATH ? null : super.getJavaFileForInput(location, className, kind);
    }

    @Override
    public String inferBinaryName(Location location, JavaFileObject file) {
        return file instanceof Input input
                ? (input.packageName.isEmpty() ? "" : input.packageName + ".") + SourceFile.simpleName(input.path())
                : super.inferBinaryName(location, file);
    }

    @Override
    public boolean contains(Location location, FileObject file) throws IOException {
        return file instanceof Input ? location == StandardLocation.SOURCE_PATH : super.contains(location, file);
    }

    @Override
    public JavaFileObject getJavaFileForOutput(
            Location location, String className, JavaFileObject.Kind kind, @Nullable FileObject sibling) {
        String name = className.replace('.', '/') + kind.extension;
        return new SimpleJavaFileObject(URI.create("memory:/output"), kind) {
            @Override
            public OutputStream openOutputStream() {
                return new ByteArrayOutputStream() {
                    @Override
                    public void close() {
                        classes.put(name, toByteArray());
                    }
                };
            }
        };
    }
}
