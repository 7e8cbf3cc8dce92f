package dev.millrace.distribution;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * Makes two packages of the assembled tar file: one for all platforms, and one with the native libraries of this platform only. A jar
 * that several folders have is stored once. The others are hard links, so each plugin's folder is complete and can be copied.
 */
public final class Packages {

    private static final int BUFFER_BYTES = 64 * 1024;

    private Packages() {}

    /** Replaces the file NAME.tar with NAME.tar.gz and NAME-PLATFORM.tar.gz. */
    public static void main(String[] arguments) throws IOException {
        Path tar = Path.of(arguments[0]);
        Platform platform = Platform.of(System.getProperty("os.name"), System.getProperty("os.arch"));
        String name = tar.toString().replaceFirst("\\.tar$", "");
        var whole = CompletableFuture.runAsync(
                () -> write(tar, Path.of(name + ".tar.gz"), null), work -> new Thread(work, "package").start());
        write(tar, Path.of(name + "-" + platform.name() + ".tar.gz"), platform);
        whole.join();
        Files.delete(tar);
    }

    /** @param platform null for all */
    static void write(Path tar, Path target, @Nullable Platform platform) {
        Path unfinished = Path.of(target + ".part");
        try {
            try (var in = new TarArchiveInputStream(new BufferedInputStream(Files.newInputStream(tar), BUFFER_BYTES));
                    var out = new TarArchiveOutputStream(
                            new GZIPOutputStream(Files.newOutputStream(unfinished), BUFFER_BYTES))) {
                out.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
                copy(in, out, platform);
            }
            Files.move(unfinished, target, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new UncheckedIOException(target + " can't be written", e);
        }
    }

    private static void copy(TarArchiveInputStream in, TarArchiveOutputStream out, @Nullable Platform platform)
            throws IOException {
        Map<String, String> jarsByDigest = new HashMap<>();
        String folder = "";
        for (TarArchiveEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
            folder = entry.getName().substring(0, entry.getName().indexOf('/') + 1);
            byte[] content = in.readAllBytes();
            if (entry.getName().endsWith(".jar")) {
                String first = jarsByDigest.putIfAbsent(digest(content), entry.getName());
                if (first != null) {
                    out.putArchiveEntry(link(entry, first));
                    out.closeArchiveEntry();
                    continue;
                }
                content = platform == null ? content : withoutForeignLibraries(content, platform);
            }
            entry.setSize(content.length);
            out.putArchiveEntry(entry);
            out.write(content);
            out.closeArchiveEntry();
        }
        if (platform != null) {
            name(platform, folder, out);
        }
    }

    /** Adds the file by which the launcher refuses other platforms. */
    private static void name(Platform platform, String folder, TarArchiveOutputStream out) throws IOException {
        byte[] content = (platform.name() + "\n").getBytes(StandardCharsets.UTF_8);
        var entry = new TarArchiveEntry(folder + "PLATFORM");
        entry.setSize(content.length);
        out.putArchiveEntry(entry);
        out.write(content);
        out.closeArchiveEntry();
    }

    private static TarArchiveEntry link(TarArchiveEntry copy, String original) {
        var link = new TarArchiveEntry(copy.getName(), TarConstants.LF_LINK);
        link.setLinkName(original);
        link.setMode(copy.getMode());
        link.setLastModifiedTime(copy.getLastModifiedTime());
        return link;
    }

    /** A jar without a library that is known to be the platform's stays whole. */
    private static byte[] withoutForeignLibraries(byte[] jar, Platform platform) throws IOException {
        try (ZipFile zip = ZipFile.builder().setByteArray(jar).get()) {
            List<String> libraries = Collections.list(zip.getEntries()).stream()
                    .map(ZipArchiveEntry::getName)
                    .filter(Platform::isNativeLibrary)
                    .toList();
            if (libraries.stream().noneMatch(platform::runs)) {
                return jar;
            }
            var smaller = new ByteArrayOutputStream();
            try (var out = new ZipArchiveOutputStream(smaller)) {
                zip.copyRawEntries(
                        out, entry -> !libraries.contains(entry.getName()) || platform.runs(entry.getName()));
            }
            return smaller.toByteArray();
        }
    }

    private static String digest(byte[] content) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
