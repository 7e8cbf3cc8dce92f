package dev.millrace.broker.metadata.quorum.kraft;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.broker.log.directory.AtomicFile;
import dev.millrace.broker.log.disk.Disk;
import dev.millrace.broker.metadata.quorum.MetadataDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.raft.ElectionState;
import org.apache.kafka.raft.QuorumStateStore;
import org.apache.kafka.raft.generated.QuorumStateDataJsonConverter;
import org.apache.kafka.server.common.KRaftVersion;

/** Keeps a node's epoch and vote in {@code quorum-state}, in Apache Kafka's format. Quorum loop only. */
record ElectionFile(Disk disk, String directory) implements QuorumStateStore {
    private static final String VERSION = "data_version";

    @Override
    public Optional<ElectionState> readElectionState() {
        return DiskAccess.get(() -> Optional.ofNullable(AtomicFile.read(disk, file())))
                .map(this::parse);
    }

    private ElectionState parse(ByteBuffer content) {
        try {
            JsonNode json = new ObjectMapper().readTree(Utils.toArray(content));
            return ElectionState.fromQuorumStateData(QuorumStateDataJsonConverter.read(
                    json, json.required(VERSION).shortValue()));
        } catch (IOException | RuntimeException e) {
            throw new KafkaException(
                    disk.describe(file())
                            + " is damaged: empty this node's directories, so that it copies the data from the other nodes",
                    e);
        }
    }

    @Override
    public void writeElectionState(ElectionState state, KRaftVersion kraftVersion) {
        short version = kraftVersion.quorumStateVersion();
        ObjectNode json = ((ObjectNode) QuorumStateDataJsonConverter.write(state.toQuorumStateData(version), version))
                .put(VERSION, version);
        DiskAccess.perform(() -> {
            AtomicFile.write(disk, file(), StandardCharsets.UTF_8.encode(json.toString()));
            disk.syncDirectory(directory);
        });
    }

    @Override
    public Path path() {
        return Path.of(disk.describe(file()));
    }

    @Override
    public void clear() {
        DiskAccess.perform(() -> disk.delete(file()));
    }

    private String file() {
        return directory + '/' + MetadataDirectory.ELECTION_FILE;
    }
}
