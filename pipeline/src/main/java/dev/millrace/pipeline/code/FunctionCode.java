package dev.millrace.pipeline.code;

import dev.millrace.connect.worker.code.CodeCache;
import dev.millrace.connect.worker.code.Digests;
import dev.millrace.pipeline.declaration.Pipeline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The code that a query's {@code functions} names.
 *
 * @param classes those whose methods the query may call
 * @param version changes with the code. For a Java file it does not depend on the compiler
 */
public record FunctionCode(List<Artifact> artifacts, List<String> classes, String version) {

    /** Compiles and packs it as {@link JobCode} does. */
    public static FunctionCode of(Pipeline pipeline, String job, Path source) {
        var packer = new Packer(pipeline.directory(), CodeCache.ofUser());
        try {
            List<Artifact> libraries = JobCode.libraries(pipeline.classPath(), packer);
            List<Artifact> own =
                    JobCode.pack(JobCode.existing("job " + job + ": functions: ", source), libraries, packer);
            boolean isJavaFile = Folders.name(source).endsWith(SourceFile.SUFFIX);
            List<String> classes = JobClasses.classNames(own).stream()
                    .filter(name -> !isJavaFile || ("." + name).endsWith("." + SourceFile.simpleName(source)))
                    .toList();
            Stream<String> contents = isJavaFile
                    ? Sources.of(source).fingerprints().stream().map(text -> text.replace("\r\n", "\n"))
                    : own.stream().map(Artifact::digest);
            String version =
                    Digests.of(Stream.concat(contents, libraries.stream().map(Artifact::digest))
                            .toList());
            return new FunctionCode(JobCode.distinct(own, libraries), classes, Digests.abbreviate(version));
        } catch (IOException | UncheckedIOException e) {
            throw JobCode.packingFailure(job, e);
        }
    }
}
