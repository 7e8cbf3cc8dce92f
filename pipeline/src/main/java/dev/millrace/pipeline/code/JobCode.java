package dev.millrace.pipeline.code;

import dev.millrace.connect.worker.code.CodeCache;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.declaration.Pipeline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The code of a job, ready to be loaded or uploaded. The same files give the same artifacts in any folder.
 *
 * @param artifacts in the order of the class path; none for a class of the workers
 * @param outputs by topic; none unless the code is compiled here
 */
public record JobCode(String className, List<Artifact> artifacts, Map<String, OutputType> outputs) {

    /**
     * Compiles and packs a job's {@code source} and the pipeline's {@code classpath}, and finds the job's class.
     *
     * @throws PipelineException with one line, or with a line for each of the compiler's first errors
     */
    public static JobCode of(Pipeline pipeline, String job) {
        Pipeline.Job declared = Objects.requireNonNull(pipeline.jobs().get(job), job);
        String className = declared.className();
        if (className != null
                && declared.source() == null
                && pipeline.classPath().isEmpty()) {
            return new JobCode(className, List.of(), Map.of());
        }
        try {
            return of(
                    job,
                    className,
                    declared.source(),
                    pipeline.classPath(),
                    new Packer(pipeline.directory(), CodeCache.ofUser()));
        } catch (IOException | UncheckedIOException e) {
            throw packingFailure(job, e);
        }
    }

    static JobCode of(
            String job, @Nullable String className, @Nullable Path source, List<Path> classPath, Packer packer)
            throws IOException {
        List<Artifact> libraries = libraries(classPath, packer);
        List<Artifact> own =
                source == null ? libraries : pack(existing("job " + job + ": source: ", source), libraries, packer);
        List<Artifact> artifacts = distinct(own, libraries);
        try (URLClassLoader loader = loader(artifacts)) {
            var classes = new JobClasses(loader, own);
            String name =
                    className != null ? className : classes.find(source == null ? "classpath:" : packer.name(source));
            classes.check(name, source == null ? "on the pipeline's classpath" : "in " + packer.name(source));
            return new JobCode(name, artifacts, packer.outputs());
        } catch (PipelineException e) {
            throw new PipelineException("job " + job + ": " + e.getMessage(), e);
        }
    }

    static PipelineException packingFailure(String job, Exception cause) {
        return new PipelineException(
                "job " + job + ": its code can't be packed (" + cause + "): check the permissions and the free space",
                cause);
    }

    static List<Artifact> libraries(List<Path> classPath, Packer packer) throws IOException {
        List<Artifact> libraries = new ArrayList<>();
        for (Path entry : classPath) {
            libraries.addAll(packer.binaries(existing("classpath: ", entry)));
        }
        return libraries;
    }

    static List<Artifact> distinct(List<Artifact> own, List<Artifact> libraries) {
        Map<String, Artifact> distinct = new LinkedHashMap<>();
        Stream.concat(own.stream(), libraries.stream())
                .forEach(artifact -> distinct.putIfAbsent(artifact.digest(), artifact));
        return List.copyOf(distinct.values());
    }

    static List<Artifact> pack(Path source, List<Artifact> libraries, Packer packer) throws IOException {
        Sources sources = Sources.of(source);
        return sources.isEmpty() ? packer.binaries(source) : List.of(packer.compiled(source, sources, libraries));
    }

    static Path existing(String key, Path path) {
        if (!Files.exists(path)) {
            throw new PipelineException(key + path + " is not there: build it, or correct the entry");
        }
        return path;
    }

    /** Returns the digests of the artifacts. */
    public List<String> digests() {
        return artifacts.stream().map(Artifact::digest).toList();
    }

    /** Returns a loader for the code in this process. The caller closes it. */
    public URLClassLoader loader() {
        return loader(artifacts);
    }

    private static URLClassLoader loader(List<Artifact> artifacts) {
        return JobClassLoader.of(artifacts.stream().map(Artifact::local).toList());
    }
}
