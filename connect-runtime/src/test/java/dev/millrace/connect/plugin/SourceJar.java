package dev.millrace.connect.plugin;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import javax.tools.ToolProvider;

/** Builds a jar from Java sources and text files, such as service files. */
public final class SourceJar {

    private final Map<String, String> sources = new LinkedHashMap<>();
    private final Map<String, String> texts = new LinkedHashMap<>();

    /**
     * Adds a class.
     *
     * @param source a whole class without its package
     */
    public SourceJar with(String className, String source) {
        int end = className.lastIndexOf('.');
        sources.put(className.replace('.', '/'), "package " + className.substring(0, end) + "; " + source);
        return this;
    }

    public SourceJar withService(Class<?> service, String... classNames) {
        return withResource("META-INF/services/" + service.getName(), String.join("\n", classNames));
    }

    public SourceJar withResource(String path, String text) {
        texts.put(path, text);
        return this;
    }

    /**
     * Writes the jar.
     *
     * @param libraries jars that the sources need in addition to the test's class path
     */
    public Path write(Path jar, Path... libraries) {
        try {
            Path work = Files.createTempDirectory("source-jar");
            List<String> arguments = new ArrayList<>(List.of("-proc:none", "-nowarn", "-d", work.toString()));
            String classPath = System.getProperty("java.class.path");
            for (Path library : libraries) {
                classPath = library + java.io.File.pathSeparator + classPath;
            }
            arguments.addAll(List.of("-cp", classPath));
            for (Map.Entry<String, String> source : sources.entrySet()) {
                Path file = work.resolve(source.getKey() + ".java");
                Files.createDirectories(file.getParent());
                Files.writeString(file, source.getValue());
                arguments.add(file.toString());
            }
            int status = ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new));
            if (status != 0) {
                throw new IllegalStateException("The sources of " + jar + " do not compile");
            }
            Files.createDirectories(jar.getParent());
            pack(work, jar);
            return jar;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void pack(Path classes, Path jar) throws IOException {
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar));
                var files = Files.walk(classes)) {
            for (Path file : files.filter(f -> f.toString().endsWith(".class")).toList()) {
                out.putNextEntry(
                        new JarEntry(classes.relativize(file).toString().replace('\\', '/')));
                out.write(Files.readAllBytes(file));
            }
            for (Map.Entry<String, String> text : texts.entrySet()) {
                out.putNextEntry(new JarEntry(text.getKey()));
                out.write(text.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
    }
}
