package dev.millrace.connect.worker.code;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CodeCacheTest {

    @TempDir
    Path folder;

    private Instant now = Instant.now();

    private CodeCache cache() {
        return new CodeCache(folder, () -> now);
    }

    private CodeCache.Entry put(String key) throws IOException {
        return cache().put(key, file -> Files.writeString(file, key));
    }

    @Test
    void two_processes_that_make_the_same_jar_share_one_file() throws IOException {
        CodeCache.Entry entry = cache().put("a", file -> {
            assertThat(cache().find("a")).isEmpty();
            put("a");
            Files.writeString(file, "a");
        });

        assertThat(cache().find("a")).contains(entry);
        assertThat(folder.toFile().list()).hasSize(1);
    }

    @Test
    void a_failed_writer_leaves_nothing() {
        assertThatThrownBy(() -> cache().put("a", file -> {
                    throw new IOException("full");
                }))
                .hasMessage("full");
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void removes_the_least_recently_used_files_beyond_its_limit() throws IOException {
        put("used");
        put("unused");
        now = now.plusSeconds(60);
        Path large = folder.resolve("large");
        try (var sparse = new RandomAccessFile(large.toFile(), "rw")) {
            sparse.setLength(CodeCache.BYTES_MAX);
        }
        put("recent");
        assertThat(folder.toFile().list()).hasSize(4);

        now = now.plus(CodeCache.PROTECTION.multipliedBy(2));
        cache().touch(large);
        assertThat(cache().find("used")).isPresent();
        put("new");

        assertThat(Stream.of(folder.toFile().list()).map(name -> name.replaceFirst("-.*", "")))
                .containsExactlyInAnyOrder("large", "used", "new");
    }

    @Test
    void the_users_folder_is_absolute_and_writable_or_not_used() throws IOException {
        String file = Files.createFile(folder.resolve("file")).toString();

        assertThat(UserCache.lasting(Map.of("XDG_CACHE_HOME", folder.toString()), "?"))
                .contains(folder.resolve("millrace/code"));
        assertThat(UserCache.lasting(Map.of("XDG_CACHE_HOME", "relative"), folder.toString()))
                .contains(folder.resolve(".cache/millrace/code"));
        assertThat(UserCache.lasting(Map.of("HOME", file), "?")).isEmpty();
        assertThat(UserCache.lasting(Map.of(), "?")).isEmpty();
    }
}
