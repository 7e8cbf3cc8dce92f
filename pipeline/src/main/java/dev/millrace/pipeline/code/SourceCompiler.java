package dev.millrace.pipeline.code;

import com.sun.source.util.JavacTask;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.Plural;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.contract.problem.Text;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/** Runs the JDK's compiler in memory. Immutable. */
final class SourceCompiler {

    private static final List<String> OPTIONS =
            List.of("--release", "25", "-parameters", "-g", "-proc:none", "-Xprefer:source", "-nowarn");

    private static final int ERRORS_MAX = 5;

    /** The compiler recurses for each call of a chain, and the program's threads have small stacks. */
    private static final long STACK_BYTES = 16 << 20;

    /**
     * @param classes by their names in a jar
     * @param outputs by topic
     */
    record Compiled(Map<String, byte[]> classes, Map<String, OutputType> outputs) {}

    private final Path pipelineFolder;
    private final List<Path> classPath;

    SourceCompiler(Path pipelineFolder, List<Path> classPath) {
        this.pipelineFolder = pipelineFolder;
        this.classPath = classPath;
    }

    /**
     * Compiles the sources.
     *
     * @throws PipelineException with a line for each of the first errors
     */
    Compiled compile(String name, Sources sources) {
        var compilation = new FutureTask<>(() -> compileHere(name, sources));
        var thread = new Thread(null, compilation, "compiler", STACK_BYTES);
        thread.setDaemon(true);
        thread.start();
        try {
            return compilation.get();
        } catch (ExecutionException e) {
            for (Throwable cause = e; cause != null; cause = cause.getCause()) {
                if (cause instanceof PipelineException mistake) {
                    throw mistake;
                }
            }
            throw new PipelineException(
                    name + ": the compiler failed (" + e.getCause() + "): build a jar, and name it in source:", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new PipelineException(name + ": interrupted while it was compiled", e);
        }
    }

    private Compiled compileHere(String name, Sources sources) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        var diagnostics = new DiagnosticCollector<JavaFileObject>();
        var output = new StringWriter();
        StandardJavaFileManager standard =
                compiler.getStandardFileManager(diagnostics, Locale.ROOT, StandardCharsets.UTF_8);
        try (var files = new CompilerFiles(standard, sources.neighbours())) {
            standard.setLocationFromPaths(StandardLocation.CLASS_PATH, classPath);
            var roots = sources.roots().stream().map(CompilerFiles.Input::new).toList();
            JavacTask task;
            try {
                task = (JavacTask) compiler.getTask(output, files, diagnostics, OPTIONS, null, roots);
            } catch (IllegalArgumentException e) { // Some JREs have the compiler's module, but no data for --release.
                throw Packer.noCompiler(name, e);
            }
            var scanner = new OutputScanner(task);
            task.addTaskListener(scanner);
            if (task.call()) {
                return new Compiled(files.classes(), scanner.outputs());
            }
        }
        List<Text> errors = diagnostics.getDiagnostics().stream()
                .filter(diagnostic -> diagnostic.getKind() == Diagnostic.Kind.ERROR)
                .map(error -> line(name, error))
                .distinct()
                .toList();
        if (errors.isEmpty()) {
            throw new IOException(output.toString().lines().findFirst().orElse("no message"));
        }
        List<Object> lines = new ArrayList<>(errors.subList(0, Math.min(errors.size(), ERRORS_MAX)));
        if (errors.size() > ERRORS_MAX) {
            lines.add("and " + Plural.of(errors.size() - ERRORS_MAX, "more error"));
        }
        throw new PipelineException(lines);
    }

    private Text line(String name, Diagnostic<? extends JavaFileObject> error) {
        Object place = name;
        if (error.getSource() instanceof CompilerFiles.Input input) {
            var file = Folders.relative(pipelineFolder, input.path());
            place = error.getLineNumber() > 0 ? Term.line(file, error.getLineNumber()) : file;
        }
        return Text.of(place, ": ", CompilerMessage.of(error));
    }
}
