package dev.millrace.resolver;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** A Maven repository in a folder. Artifacts have the group {@code test} unless their name has one. */
record FolderRepository(Path folder) {

    /** Publishes a POM with these elements, and a jar with these entries. */
    void publish(String name, String elements, Map<String, byte[]> entries) throws IOException {
        write(
                file(name, "pom"),
                ("<project><modelVersion>4.0.0</modelVersion>" + coordinates(name) + elements + "</project>")
                        .getBytes(UTF_8));
        var jar = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(jar)) {
            for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
                zip.putNextEntry(new ZipEntry(entry.getKey()));
                zip.write(entry.getValue());
            }
        }
        write(file(name, "jar"), jar.toByteArray());
    }

    void library(String name, String elements) throws IOException {
        publish(name, elements, Map.of("name.txt", name.getBytes(UTF_8)));
    }

    /** Publishes an artifact with one class, which a service file names. */
    void service(String name, String elements, Class<?> service, Class<?> provider) throws IOException {
        String file = provider.getName().replace('.', '/') + ".class";
        try (InputStream bytes = provider.getResourceAsStream("/" + file)) {
            publish(
                    name,
                    elements,
                    Map.of(
                            file,
                            bytes.readAllBytes(),
                            "META-INF/services/" + service.getName(),
                            provider.getName().getBytes(UTF_8)));
        }
    }

    Path file(String name, String extension) {
        String[] parts = parts(name);
        return folder.resolve(parts[0].replace('.', '/'))
                .resolve(parts[1])
                .resolve(parts[2])
                .resolve(parts[1] + "-" + parts[2] + "." + extension);
    }

    static String dependency(String name, String elements) {
        return "<dependency>" + coordinates(name) + elements + "</dependency>";
    }

    static String dependencies(String... dependencies) {
        return "<dependencies>" + String.join("", dependencies) + "</dependencies>";
    }

    /** Returns the elements for a name; the version {@code managed} is left out. */
    static String coordinates(String name) {
        String[] parts = parts(name);
        return "<groupId>" + parts[0] + "</groupId><artifactId>" + parts[1] + "</artifactId>"
                + (parts[2].equals("managed") ? "" : "<version>" + parts[2] + "</version>");
    }

    private static String[] parts(String name) {
        return (name.split(":").length == 2 ? "test:" + name : name).split(":");
    }

    private static void write(Path file, byte[] content) throws IOException {
        Files.createDirectories(file.getParent());
        Files.write(file, content);
        try {
            Files.writeString(
                    Path.of(file + ".sha1"),
                    HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(content)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
