package dev.millrace.broker.log.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.broker.log.Batches;
import dev.millrace.broker.log.PartitionLog;
import dev.millrace.broker.log.batch.AppendOrigin;
import dev.millrace.broker.log.config.LogConfig;
import dev.millrace.broker.log.disk.DiskFile;
import dev.millrace.broker.log.segment.LogSlice;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileDiskTest {
    private static final int CAPACITY = 4;

    private final DescriptorCache descriptors = new DescriptorCache(CAPACITY);

    @TempDir
    private Path root;

    private FileDisk disk;

    @BeforeEach
    void create_the_disk() throws IOException {
        disk = new FileDisk(root, descriptors);
        disk.createDirectory("a");
    }

    private DiskFile create(String path, String content) throws IOException {
        DiskFile file = disk.open(path, true);
        file.write(UTF_8.encode(content), 0);
        return file;
    }

    private static String content(DiskFile file) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate((int) file.size());
        file.read(bytes, 0);
        return UTF_8.decode(bytes.flip()).toString();
    }

    /** Leaves only the pinned descriptors open. */
    private void evictAll() throws IOException {
        List<DiskFile> others = new ArrayList<>();
        for (int i = 0; i < 3 * CAPACITY; i++) {
            others.add(create("other-" + i, "x"));
        }
        for (DiskFile other : others) {
            other.close();
        }
    }

    @Test
    void writes_and_reads_more_files_than_it_has_descriptors() throws IOException {
        List<DiskFile> files = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            files.add(create("a/" + i, "first"));
        }
        for (int i = 0; i < 50; i++) {
            files.get(i).write(UTF_8.encode(" " + i), 5);
        }
        for (int i = 0; i < 50; i++) {
            assertThat(content(files.get(i))).isEqualTo("first " + i);
            assertThat(descriptors.size()).isEqualTo(CAPACITY);
        }
        for (DiskFile file : files) {
            file.close();
        }
        assertThat(descriptors.size()).isZero();
    }

    @Test
    void an_evicted_file_follows_its_rename_and_that_of_its_directory() throws IOException {
        DiskFile file = create("a/1", "mine");
        DiskFile neighbour = create("a/10", "neighbour");
        evictAll();
        assertThat(descriptors.size()).isZero();

        disk.rename("a/1", "a/2");
        disk.rename("a", "b");
        disk.createDirectory("a");
        create("a/1", "successor").close();

        assertThat(content(file)).isEqualTo("mine");
        assertThat(content(neighbour)).isEqualTo("neighbour");
    }

    @Test
    void an_evicted_file_stays_readable_when_it_is_deleted_or_replaced() throws IOException {
        DiskFile deleted = create("a/1", "deleted");
        DiskFile replaced = create("a/2", "replaced");
        DiskFile replacement = create("a/2.swap", "replacement");
        evictAll();

        disk.delete("a/1");
        create("a/1", "successor").close();
        disk.rename("a/2.swap", "a/2");
        evictAll();

        assertThat(content(deleted)).isEqualTo("deleted");
        assertThat(content(replaced)).isEqualTo("replaced");
        assertThat(content(replacement)).isEqualTo("replacement");
    }

    @Test
    void gives_up_the_oldest_of_too_many_deleted_files_and_never_reads_their_successors() throws IOException {
        List<DiskFile> files = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            files.add(create("a/1", "version " + i));
            disk.delete("a/1");
        }
        create("a/1", "successor");

        assertThat(descriptors.size()).isEqualTo(CAPACITY);
        assertThat(content(files.get(9))).isEqualTo("version 9");
        assertThatThrownBy(() -> content(files.get(0)))
                .hasMessageContaining("is deleted")
                .hasCauseInstanceOf(ClosedChannelException.class);
    }

    @Test
    void does_not_create_a_file_again_that_another_program_has_removed() throws IOException {
        DiskFile file = create("a/1", "records");
        evictAll();
        Files.delete(root.resolve("a/1"));

        assertThatThrownBy(() -> file.write(UTF_8.encode("more"), 7)).isInstanceOf(NoSuchFileException.class);
    }

    @Test
    void does_not_open_a_closed_file_again() throws IOException {
        DiskFile file = create("a/1", "records");
        file.close();

        assertThatThrownBy(file::size).isInstanceOf(ClosedChannelException.class);
    }

    @Test
    void a_force_reports_the_failed_close_of_an_earlier_descriptor() throws IOException {
        DiskFile file = create("a/1", "records");
        evictAll();
        file.force();
        ((ChannelFile) file).onCloseFailed(new IOException("Input/output error"));

        assertThatThrownBy(file::force).hasMessageContainingAll("a/1 may be lost", "Input/output error");
    }

    @Test
    void gives_up_descriptors_while_the_process_has_none_left() throws IOException {
        for (int i = 0; i < CAPACITY; i++) {
            create("a/" + i, "x");
        }

        assertThat(descriptors.withRoom(() -> needingAtMost(1))).isEqualTo(1);
        assertThatThrownBy(() -> descriptors.withRoom(() -> needingAtMost(-1))).hasMessageContaining("Too many");
    }

    private int needingAtMost(int open) throws IOException {
        if (descriptors.size() > open) {
            throw new FileSystemException("a/x", null, "Too many open files");
        }
        return descriptors.size();
    }

    @Test
    void a_slice_is_sent_whole_after_its_log_was_evicted_truncated_and_deleted() throws IOException {
        PartitionLog log = PartitionLog.open(disk, "topic-0", LogConfig.DEFAULT, 0);
        log.append(Batches.of(0, "first"), AppendOrigin.CLIENT, 0, 0);
        log.append(Batches.of(0, "second"), AppendOrigin.CLIENT, 0, 0);
        byte[] written = Files.readAllBytes(root.resolve("topic-0/00000000000000000000.log"));
        var sent = new ByteArrayOutputStream();

        try (LogSlice slice = log.read(0, 1000, 2, true)) {
            evictAll();
            log.truncateTo(1);
            log.append(Batches.of(0, "other"), AppendOrigin.CLIENT, 1, 0);
            log.delete(Runnable::run);
            evictAll();
            slice.transferTo(Channels.newChannel(sent), 0);
        }

        assertThat(sent.toByteArray()).isEqualTo(written);
        assertThat(descriptors.size()).isZero();
    }

    @Test
    void threads_read_their_own_files_during_evictions_and_renames() throws Exception {
        List<DiskFile> files = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            files.add(create("a/" + i, "file " + i));
        }
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            List<Future<?>> readers = new ArrayList<>();
            for (int seed = 0; seed < 4; seed++) {
                Random random = new Random(seed);
                readers.add(threads.submit(() -> {
                    for (int read = 0; read < 3_000; read++) {
                        int number = random.nextInt(files.size());
                        assertThat(content(files.get(number))).isEqualTo("file " + number);
                    }
                    return null;
                }));
            }
            while (!readers.stream().allMatch(Future::isDone)) {
                disk.rename("a", "b");
                disk.rename("b/0", "b/x");
                disk.rename("b/1", "b/0");
                disk.rename("b/x", "b/1");
                disk.rename("b", "a");
            }
            for (Future<?> reader : readers) {
                reader.get();
            }
        } finally {
            threads.shutdown();
        }
    }
}
