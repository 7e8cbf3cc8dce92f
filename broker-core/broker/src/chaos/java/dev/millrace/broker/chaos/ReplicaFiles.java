package dev.millrace.broker.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** Compares the segment files of idle replicas. */
final class ReplicaFiles {

    private ReplicaFiles() {}

    /** Expects the same batches in all directories. Compaction runs per replica, so internal topics only have to end alike. */
    static void assertEqual(List<Path> logDirs) throws IOException {
        List<Path> partitions = list(logDirs.get(0), "(?!__cluster_metadata).*-\\d+");
        assertThat(partitions).isNotEmpty();
        for (Path partition : partitions) {
            List<String> expected = batches(partition);
            for (Path other : logDirs.subList(1, logDirs.size())) {
                Path replica = other.resolve(partition.getFileName());
                assertThat(batches(replica)).as("batches of %s", replica).isEqualTo(expected);
            }
        }
    }

    private static List<String> batches(Path replica) throws IOException {
        List<String> batches = new ArrayList<>();
        for (Path segment : list(replica, "\\d+\\.log")) {
            for (var batch : MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(segment)))
                    .batches()) {
                batch.ensureValid();
                batches.add(batch.baseOffset() + "/" + batch.partitionLeaderEpoch() + "/" + batch.checksum());
            }
        }
        boolean compacted = replica.getFileName().toString().startsWith("__");
        return compacted ? batches.subList(Math.max(0, batches.size() - 1), batches.size()) : batches;
    }

    private static List<Path> list(Path directory, String pattern) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.getFileName().toString().matches(pattern))
                    .sorted()
                    .toList();
        }
    }
}
