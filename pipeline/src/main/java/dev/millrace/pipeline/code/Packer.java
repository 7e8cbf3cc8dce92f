package dev.millrace.pipeline.code;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.connect.worker.code.CodeCache;
import dev.millrace.connect.worker.code.Digests;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.rows.contract.problem.HelpPage;
import dev.millrace.rows.contract.problem.Text;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/** Turns the jars, folders and sources of one job into artifacts. Writes to the cache only. Not thread-safe. */
final class Packer {

    /** A jar with more contents is taken as it is: without compression it would be too large. */
    private static final long REPACKED_BYTES_MAX = 8 << 20;

    /** Part of each key in the cache. A change of the jars' format or of the compiler's options raises it. */
    private static final String FORMAT = "1";

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path pipelineFolder;
    private final CodeCache cache;
    private final Map<String, OutputType> outputs = new HashMap<>();

    Packer(Path pipelineFolder, CodeCache cache) {
        this.pipelineFolder = pipelineFolder;
        this.cache = cache;
    }

    /** Packs a jar, or a folder of jars, classes and resources. */
    List<Artifact> binaries(Path entry) throws IOException {
        Map<Path, Artifact> artifacts = new LinkedHashMap<>();
        if (Files.isDirectory(entry)) {
            for (Path child : Folders.children(entry)) {
                if (Folders.name(child).endsWith(".jar")) {
                    add(child, artifacts);
                }
            }
        }
        add(entry, artifacts);
        return List.copyOf(artifacts.values());
    }

    private void add(Path entry, Map<Path, Artifact> artifacts) throws IOException {
        Path path = Folders.absolute(entry);
        if (artifacts.containsKey(path)) {
            return;
        }
        if (Files.isDirectory(path)) {
            SortedMap<String, Path> files = Folders.files(path);
            files.keySet().removeIf(name -> !name.endsWith(".class") && !isResource(path, name));
            if (!files.isEmpty() || holdsPipeline(path)) {
                CodeCache.Entry jar = cached(fingerprints(files), file -> Jars.write(file, contents(files)));
                artifacts.put(path, new Artifact(name(path), jar.digest(), jar.path(), path));
            }
            return;
        }
        try (var jar = new JarFile(path.toFile(), false)) {
            artifacts.put(path, jar(path, jar));
            for (Path library : manifestClassPath(path, jar.getManifest())) {
                add(library, artifacts);
            }
        } catch (ZipException e) {
            throw new PipelineException(
                    name(path) + " is no jar (" + e.getMessage() + "): build it again, or name another file", e);
        }
    }

    /** Repacks a small jar, so that a new build of the same contents is no change. */
    private Artifact jar(Path path, JarFile jar) throws IOException {
        String digest = Digests.of(path);
        if (jar.stream().mapToLong(ZipEntry::getSize).sum() > REPACKED_BYTES_MAX) {
            return new Artifact(name(path), digest, path, path);
        }
        Map<String, Jars.Contents> files = new HashMap<>();
        jar.stream()
                .filter(entry -> !entry.isDirectory())
                .forEach(entry -> files.put(entry.getName(), () -> jar.getInputStream(entry)));
        CodeCache.Entry repacked = cached(List.of(digest), file -> Jars.write(file, files));
        return new Artifact(name(path), repacked.digest(), repacked.path(), path);
    }

    /** Returns the files that a class loader would add. It ignores those that are missing or malformed, and so does this. */
    private static List<Path> manifestClassPath(Path jar, @Nullable Manifest manifest) {
        String urls = manifest == null ? null : manifest.getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
        return urls == null
                ? List.of()
                : Pattern.compile("\\s+")
                        .splitAsStream(urls)
                        .filter(Pattern.compile("([\\w.+~/-]|%\\p{XDigit}{2})+").asMatchPredicate())
                        .map(url -> jar.resolveSibling(URI.create(url).getPath()))
                        .filter(Files::exists)
                        .toList();
    }

    /** Compiles a source file or a folder of them, unless the cache has the result. */
    Artifact compiled(Path source, Sources sources, List<Artifact> libraries) throws IOException {
        SortedMap<String, Path> resources = Files.isDirectory(source) ? Folders.files(source) : new TreeMap<>();
        resources.keySet().removeIf(name -> !isResource(source, name));
        List<String> inputs = new ArrayList<>(ProgramClassPath.fingerprints());
        libraries.forEach(library -> inputs.add(library.digest()));
        inputs.addAll(sources.fingerprints());
        inputs.addAll(fingerprints(resources));
        // The types have an entry of their own, since another digest would make the job look changed.
        String typesKey = Digests.of(List.of("outputs", Digests.of(inputs)));
        CodeCache.Entry jar = cached(inputs, file -> {
            Map<String, Jars.Contents> files = contents(resources);
            SourceCompiler.Compiled compiled = compile(source, sources, libraries);
            if (!compiled.outputs().isEmpty()) {
                cache.put(typesKey, types -> JSON.writeValue(types.toFile(), compiled.outputs()));
            }
            compiled.classes().forEach((name, bytes) -> files.put(name, () -> new ByteArrayInputStream(bytes)));
            Jars.write(file, files);
        });
        Optional<CodeCache.Entry> types = cache.find(typesKey);
        if (types.isPresent()) {
            outputs.putAll(
                    JSON.readValue(types.get().path().toFile(), new TypeReference<Map<String, OutputType>>() {}));
        }
        return new Artifact(name(source), jar.digest(), jar.path(), jar.path());
    }

    /** Returns the types that the compiled sources write, by topic. */
    Map<String, OutputType> outputs() {
        return Map.copyOf(outputs);
    }

    private SourceCompiler.Compiled compile(Path source, Sources sources, List<Artifact> libraries) {
        // Without the module, the classes that use javax.tools may not load.
        if (ModuleLayer.boot().findModule("jdk.compiler").isEmpty()) {
            throw noCompiler(name(source), null);
        }
        List<Path> jars = libraries.stream().map(Artifact::path).toList();
        return new SourceCompiler(pipelineFolder, ProgramClassPath.with(jars)).compile(name(source), sources);
    }

    static PipelineException noCompiler(String source, @Nullable Throwable cause) {
        var failure = new PipelineException(Text.of(
                source + " can't be compiled, because the Java in "
                        + System.getProperty("java.home")
                        + " has no compiler: install a JDK and name its folder in MILLRACE_JAVA_HOME, or name a jar in source:",
                HelpPage.JOB_START.link()));
        failure.initCause(cause);
        return failure;
    }

    /** The other files beside a pipeline file are its data and secrets, and must not travel with its code. */
    private boolean isResource(Path folder, String name) {
        return !name.endsWith(".java")
                && !name.endsWith(".class")
                && !(name.endsWith(".jar") && !name.contains("/"))
                && (!holdsPipeline(folder) || name.startsWith("META-INF/"));
    }

    private boolean holdsPipeline(Path folder) {
        return Folders.contains(folder, pipelineFolder);
    }

    private CodeCache.Entry cached(List<String> inputs, CodeCache.Writer writer) throws IOException {
        String key = Digests.of(List.of(FORMAT, Digests.of(inputs)));
        Optional<CodeCache.Entry> found = cache.find(key);
        return found.isPresent() ? found.get() : cache.put(key, writer);
    }

    private static List<String> fingerprints(SortedMap<String, Path> files) throws IOException {
        List<String> fingerprints = new ArrayList<>();
        for (Map.Entry<String, Path> file : files.entrySet()) {
            fingerprints.add(file.getKey() + " " + Digests.of(file.getValue()));
        }
        return fingerprints;
    }

    private static Map<String, Jars.Contents> contents(Map<String, Path> files) {
        Map<String, Jars.Contents> contents = new HashMap<>();
        files.forEach((name, file) -> contents.put(name, () -> Files.newInputStream(file)));
        return contents;
    }

    /** Returns a name that does not depend on where the pipeline's folder is. */
    String name(Path path) {
        if (holdsPipeline(path)) {
            return Folders.contains(pipelineFolder, path) ? "." : Folders.relative(pipelineFolder, path);
        }
        return Folders.contains(pipelineFolder, path)
                ? Folders.relative(pipelineFolder, path)
                : Folders.name(Folders.absolute(path));
    }
}
