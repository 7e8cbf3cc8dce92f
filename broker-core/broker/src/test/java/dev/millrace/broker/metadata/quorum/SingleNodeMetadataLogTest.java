package dev.millrace.broker.metadata.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.broker.metadata.MetadataEntry;
import dev.millrace.broker.metadata.MetadataLog;
import dev.millrace.broker.metadata.image.MetadataEvent;
import dev.millrace.broker.simulation.ManualLoop;
import dev.millrace.broker.simulation.SimulatedDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SingleNodeMetadataLogTest implements MetadataLog.Listener {

    private final SimulatedDisk disk = new SimulatedDisk(1);
    private final ManualLoop loop = new ManualLoop();
    private final ManualLoop diskPool = new ManualLoop();
    private final List<String> told = new ArrayList<>();
    private MetadataLog log;

    @BeforeEach
    void open() throws IOException {
        log = SingleNodeMetadataLog.open(disk, loop, diskPool);
        log.start(this);
        told.clear();
    }

    @Override
    public void onCommitted(MetadataEntry entry) {
        entry.events().forEach(event -> told.add(((MetadataEvent.TopicCreated) event).name()));
    }

    @Override
    public void onLeading(int controllerEpoch) {
        told.add("leading");
    }

    @Override
    public void onResigned() {
        told.add("resigned");
    }

    @Override
    public void onFailed(IOException cause) {
        told.add("failed: " + cause.getMessage());
    }

    private void append(String topic) {
        log.append(new MetadataEntry(0, 0, List.of(new MetadataEvent.TopicCreated(topic, new Uuid(1, 1)))));
    }

    private void settle() {
        diskPool.runAll();
        loop.runAll();
    }

    private void reopen() throws IOException {
        disk.killProcess();
        log = SingleNodeMetadataLog.open(disk, loop, diskPool);
        told.clear();
        log.start(this);
    }

    @Test
    void refuses_an_entry_that_is_too_large_and_goes_on() {
        assertThatThrownBy(() -> append("x".repeat(32 << 20))).isInstanceOf(RecordTooLargeException.class);

        append("a");
        settle();

        assertThat(told).containsExactly("a");
    }

    @Test
    void commits_entries_once_they_are_flushed() throws IOException {
        append("a");
        assertThat(told).isEmpty();

        settle();
        assertThat(told).containsExactly("a");
        disk.failPower();
        reopen();
        assertThat(told).containsExactly("a", "leading");
    }

    @Test
    void refuses_entries_only_while_the_disk_is_full() throws IOException {
        append("a");
        settle();
        disk.leaveRoomFor(0);
        assertThatThrownBy(() -> append("b"))
                .isInstanceOf(KafkaStorageException.class)
                .hasMessageContaining(SingleNodeMetadataLog.DIRECTORY)
                .hasMessageContaining("full");

        disk.makeRoom();
        append("c");
        settle();
        assertThat(told).containsExactly("a", "c");
        reopen();
        assertThat(told).containsExactly("a", "c", "leading");
    }

    @Test
    void reverts_waiting_entries_when_the_disk_is_full() {
        append("a");
        append("b");
        disk.leaveRoomFor(0);
        settle();

        assertThat(told).containsExactly("a", "resigned", "leading");
    }

    @Test
    void closes_on_a_full_disk_and_recovers_afterwards() throws IOException {
        append("a");
        settle();
        disk.leaveRoomFor(0);
        log.close();

        disk.makeRoom();
        reopen();
        assertThat(told).containsExactly("a", "leading");
    }

    @Test
    void fails_for_good_when_the_disk_fails() {
        disk.breakDown();
        assertThatThrownBy(() -> append("a")).isInstanceOf(KafkaStorageException.class);

        assertThat(told).hasSize(1).first().asString().startsWith("failed: ");
        disk.repair();
        assertThatThrownBy(() -> append("b")).isInstanceOf(KafkaStorageException.class);
    }

    @Test
    void commits_nothing_after_its_directory_is_deleted() throws IOException {
        append("a");
        settle();
        disk.rename(SingleNodeMetadataLog.DIRECTORY, "elsewhere");
        append("b");
        settle();

        assertThat(told).first().isEqualTo("a");
        assertThat(told).last().asString().startsWith("failed: ").contains(SingleNodeMetadataLog.DIRECTORY);
    }
}
