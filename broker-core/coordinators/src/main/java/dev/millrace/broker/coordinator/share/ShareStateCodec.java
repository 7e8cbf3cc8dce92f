package dev.millrace.broker.coordinator.share;

import dev.millrace.broker.coordinator.RecordReader;
import dev.millrace.broker.coordinator.RecordWriter;
import dev.millrace.broker.coordinator.share.ShareStateEvent.Deleted;
import dev.millrace.broker.coordinator.share.ShareStateEvent.Snapshot;
import dev.millrace.broker.coordinator.share.ShareStateEvent.Update;
import dev.millrace.broker.statemachine.EventCodec;
import dev.millrace.broker.statemachine.ShardRecord;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Encodes the states of share-partitions as Kafka's {@code ShareSnapshot} and {@code ShareUpdate} records. */
public final class ShareStateCodec implements EventCodec<ShareStateEvent> {
    private static final short SNAPSHOT = 0;
    private static final short UPDATE = 1;
    private static final short VERSION = 0;
    private static final int FINISHED_COUNT_TAG = 0;

    @Override
    public ShardRecord encode(ShareStateEvent event) {
        byte[] key = new RecordWriter()
                .int16(event instanceof Update ? UPDATE : SNAPSHOT)
                .string(event.key().groupId())
                .uuid(event.key().topicId())
                .int32(event.key().partition())
                .toBytes();
        RecordWriter value = new RecordWriter().int16(VERSION);
        if (event instanceof Snapshot snapshot) {
            ShareState state = snapshot.state();
            value.int32(snapshot.snapshotEpoch())
                    .int32(state.stateEpoch())
                    .int32(state.leaderEpoch())
                    .int64(state.startOffset())
                    .int64(snapshot.writtenAtMs())
                    .int64(snapshot.writtenAtMs());
            return ShardRecord.of(key, withBatches(value, state));
        } else if (event instanceof Update update) {
            ShareState change = update.change();
            value.int32(update.snapshotEpoch()).int32(change.leaderEpoch()).int64(change.startOffset());
            return ShardRecord.of(key, withBatches(value, change));
        }
        return ShardRecord.of(key, null);
    }

    private static byte[] withBatches(RecordWriter value, ShareState state) {
        value.compactArray(
                state.batches(),
                (writer, batch) -> writer.int64(batch.firstOffset())
                        .int64(batch.lastOffset())
                        .int8(batch.state())
                        .int16(batch.deliveryCount())
                        .noTagged());
        if (state.finishedCount() == ShareState.UNSET) {
            return value.noTagged().toBytes();
        }
        return value.tagged(FINISHED_COUNT_TAG, new RecordWriter().int32(state.finishedCount()))
                .toBytes();
    }

    @Override
    public @Nullable ShareStateEvent decode(
            ByteBuffer keyBytes, @Nullable ByteBuffer valueBytes, ShardRecord.@Nullable Producer producer) {
        RecordReader fields = new RecordReader(keyBytes);
        short kind = fields.int16();
        if (kind != SNAPSHOT && kind != UPDATE) {
            return null;
        }
        ShareKey key = new ShareKey(fields.string(), fields.uuid(), fields.int32());
        if (valueBytes == null) {
            return new Deleted(key);
        }
        RecordReader value = new RecordReader(valueBytes);
        value.version("share state", VERSION, VERSION);
        int snapshotEpoch = value.int32();
        int stateEpoch = kind == SNAPSHOT ? value.int32() : ShareState.UNSET;
        int leaderEpoch = value.int32();
        long startOffset = value.int64();
        if (kind == UPDATE) {
            return new Update(key, snapshotEpoch, state(stateEpoch, leaderEpoch, startOffset, value));
        }
        value.int64(); // The time of creation has no use here.
        long writtenAtMs = value.int64();
        return new Snapshot(key, snapshotEpoch, state(stateEpoch, leaderEpoch, startOffset, value), writtenAtMs);
    }

    private static ShareState state(int stateEpoch, int leaderEpoch, long startOffset, RecordReader value) {
        List<StateBatch> batches = value.array(reader -> {
            StateBatch batch = new StateBatch(reader.int64(), reader.int64(), reader.int8(), reader.int16());
            reader.skipTagged();
            return batch;
        });
        int[] finishedCount = {ShareState.UNSET};
        value.tagged(FINISHED_COUNT_TAG, field -> finishedCount[0] = field.int32());
        return new ShareState(stateEpoch, leaderEpoch, startOffset, finishedCount[0], batches);
    }

    @Override
    public @Nullable ShareStateEvent transactionEnded(ShardRecord.Producer producer, boolean committed) {
        return null;
    }
}
