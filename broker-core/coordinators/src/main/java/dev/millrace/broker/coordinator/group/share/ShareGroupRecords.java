package dev.millrace.broker.coordinator.group.share;

import dev.millrace.broker.coordinator.RecordReader;
import dev.millrace.broker.coordinator.RecordWriter;
import dev.millrace.broker.coordinator.group.GroupEvent;
import dev.millrace.broker.coordinator.group.GroupRecords;
import dev.millrace.broker.coordinator.group.assignor.PartitionId;
import dev.millrace.broker.statemachine.ShardRecord;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** Encodes share groups as Kafka's {@code ShareGroup...Key} and {@code ...Value} records, which all have version 0. */
public final class ShareGroupRecords implements GroupRecords {
    private static final short MEMBER_METADATA = 10;
    private static final short GROUP_METADATA = 11;
    private static final short TARGET_METADATA = 12;
    private static final short TARGET_MEMBER = 13;
    private static final short CURRENT_MEMBER = 14;
    private static final short STATE_PARTITIONS = 15;
    private static final short VERSION = 0;
    private static final byte STABLE_MEMBER = 0;

    @Override
    public @Nullable ShardRecord encode(GroupEvent event) {
        if (!(event instanceof ShareGroupEvent)) {
            return null;
        } else if (event instanceof EpochChanged changed) {
            return record(
                    key(GROUP_METADATA, changed),
                    changed.value(),
                    (out, epoch) -> out.int32(epoch.number())
                            .int64(epoch.metadataHash())
                            .noTagged());
        } else if (event instanceof TargetEpochChanged changed) {
            return record(
                    key(TARGET_METADATA, changed),
                    changed.value(),
                    (out, epoch) ->
                            out.int32(epoch.number()).tagged(0, new RecordWriter().int64(epoch.computedAtMs())));
        } else if (event instanceof MemberChanged changed) {
            return record(
                    key(MEMBER_METADATA, changed).string(changed.memberId()),
                    changed.value(),
                    ShareGroupRecords::writeMember);
        } else if (event instanceof TargetChanged changed) {
            return record(
                    key(TARGET_MEMBER, changed).string(changed.memberId()),
                    changed.value(),
                    (out, target) ->
                            writePartitions(out, target, RecordWriter::uuid).noTagged());
        } else if (event instanceof AssignmentChanged changed) {
            return record(
                    key(CURRENT_MEMBER, changed).string(changed.memberId()),
                    changed.value(),
                    ShareGroupRecords::writeAssignment);
        } else if (event instanceof StatePartitionsChanged changed) {
            return record(key(STATE_PARTITIONS, changed), changed.value(), ShareGroupRecords::writeStatePartitions);
        }
        return null;
    }

    private static RecordWriter key(short kind, ShareGroupEvent event) {
        return new RecordWriter().int16(kind).string(event.groupId());
    }

    private static <T> ShardRecord record(
            RecordWriter key, @Nullable T value, BiFunction<RecordWriter, T, RecordWriter> fields) {
        return ShardRecord.of(
                key.toBytes(),
                value == null
                        ? null
                        : fields.apply(new RecordWriter().int16(VERSION), value).toBytes());
    }

    private static RecordWriter writeMember(RecordWriter out, ShareMember member) {
        return out.compactNullableString(member.rackId())
                .compactString(member.clientId())
                .compactString(member.clientHost())
                .compactArray(member.topics(), RecordWriter::compactString)
                .noTagged();
    }

    private static RecordWriter writeAssignment(RecordWriter out, ShareMember.Assignment assignment) {
        out.int32(assignment.epoch()).int32(assignment.previousEpoch()).int8(STABLE_MEMBER);
        return writePartitions(out, assignment.partitions(), RecordWriter::uuid).noTagged();
    }

    private static RecordWriter writeStatePartitions(RecordWriter out, StatePartitions partitions) {
        BiFunction<RecordWriter, Uuid, RecordWriter> named = (writer, id) -> writer.uuid(id)
                .compactString(Objects.requireNonNull(partitions.names().get(id)));
        writePartitions(out, partitions.initializing(), named);
        writePartitions(out, partitions.initialized(), named);
        return out.compactArray(
                        partitions.deleting(),
                        (writer, id) -> named.apply(writer, id).noTagged())
                .noTagged();
    }

    private static RecordWriter writePartitions(
            RecordWriter out, Set<PartitionId> partitions, BiFunction<RecordWriter, Uuid, RecordWriter> topic) {
        return out.compactArray(
                PartitionId.byTopic(partitions).entrySet(),
                (writer, entry) -> topic.apply(writer, entry.getKey())
                        .compactArray(entry.getValue(), (inner, partition) -> inner.int32(partition.partition()))
                        .noTagged());
    }

    @Override
    public @Nullable GroupEvent decode(
            short kind, RecordReader key, @Nullable ByteBuffer value, ShardRecord.@Nullable Producer producer) {
        return switch (kind) {
            case GROUP_METADATA ->
                new EpochChanged(key.string(), read(value, in -> new ShareGroup.Epoch(in.int32(), in.int64())));
            case TARGET_METADATA ->
                new TargetEpochChanged(key.string(), read(value, ShareGroupRecords::readTargetEpoch));
            case MEMBER_METADATA ->
                new MemberChanged(key.string(), key.string(), read(value, ShareGroupRecords::readMember));
            case TARGET_MEMBER ->
                new TargetChanged(
                        key.string(), key.string(), read(value, in -> readPartitions(in, RecordReader::uuid)));
            case CURRENT_MEMBER ->
                new AssignmentChanged(key.string(), key.string(), read(value, ShareGroupRecords::readAssignment));
            case STATE_PARTITIONS ->
                new StatePartitionsChanged(key.string(), read(value, ShareGroupRecords::readStatePartitions));
            default -> null;
        };
    }

    private static <T> @Nullable T read(@Nullable ByteBuffer value, Function<RecordReader, T> fields) {
        if (value == null) {
            return null;
        }
        RecordReader in = new RecordReader(value);
        in.version("share group", VERSION, VERSION);
        return fields.apply(in);
    }

    private static ShareGroup.TargetEpoch readTargetEpoch(RecordReader in) {
        int number = in.int32();
        long[] computedAtMs = {0};
        in.tagged(0, field -> computedAtMs[0] = field.int64());
        return new ShareGroup.TargetEpoch(number, computedAtMs[0]);
    }

    private static ShareMember readMember(RecordReader in) {
        return new ShareMember(
                in.nullableString(), in.string(), in.string(), new TreeSet<>(in.array(RecordReader::string)));
    }

    private static ShareMember.Assignment readAssignment(RecordReader in) {
        int epoch = in.int32();
        int previousEpoch = in.int32();
        in.int8(); // A member of a share group is always stable.
        return new ShareMember.Assignment(epoch, previousEpoch, readPartitions(in, RecordReader::uuid));
    }

    private static StatePartitions readStatePartitions(RecordReader in) {
        Map<Uuid, String> names = new TreeMap<>();
        Function<RecordReader, Uuid> named = topic -> {
            Uuid id = topic.uuid();
            names.put(id, topic.string());
            return id;
        };
        NavigableSet<PartitionId> initializing = readPartitions(in, named);
        NavigableSet<PartitionId> initialized = readPartitions(in, named);
        List<Uuid> deleting = in.array(topic -> {
            Uuid id = named.apply(topic);
            topic.skipTagged();
            return id;
        });
        return new StatePartitions(initializing, initialized, new TreeSet<>(deleting), names);
    }

    private static NavigableSet<PartitionId> readPartitions(RecordReader in, Function<RecordReader, Uuid> topic) {
        NavigableSet<PartitionId> partitions = new TreeSet<>();
        in.array(entry -> {
                    Uuid id = topic.apply(entry);
                    List<PartitionId> ofTopic = entry.array(number -> new PartitionId(id, number.int32()));
                    entry.skipTagged();
                    return ofTopic;
                })
                .forEach(partitions::addAll);
        return partitions;
    }
}
