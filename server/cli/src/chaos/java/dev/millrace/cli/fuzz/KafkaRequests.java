package dev.millrace.cli.fuzz;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ConsumerProtocolAssignment;
import org.apache.kafka.common.message.ConsumerProtocolSubscription;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.protocol.types.Type;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;

/**
 * Builds requests of every API key and version from their schemas, with extreme counts, lengths and nesting. Each field
 * gets one writer for the request, so that the entries of a long list are all equal, all different, or all collide. One
 * thread.
 */
final class KafkaRequests {

    /** @param what the API key, the version and the size */
    record Request(String what, byte[] frame) {}

    private static final List<ApiKeys> KEYS =
            Stream.of(ApiKeys.values()).filter(ApiKeys::hasValidVersion).toList();

    private static final List<ApiKeys> FREQUENT_KEYS =
            List.of(ApiKeys.PRODUCE, ApiKeys.FETCH, ApiKeys.METADATA, ApiKeys.API_VERSIONS, ApiKeys.JOIN_GROUP);

    private static final List<String> WORDS =
            List.of("", "1", "consumer", "range", "retention.ms", "cleanup.policy", "compact", "PLAIN");

    /** A request that asks for a long wait would be rightly late. */
    private static final Set<String> WAITS =
            Set.of("max_wait_ms", "timeout_ms", "session_timeout_ms", "rebalance_timeout_ms");

    private static final int ENTRIES_MAX = 8_000_000;

    /** Lists are cut off behind this size, and then have fewer entries than they state. */
    private static final int FRAME_BYTES_MAX = 48 << 20;

    private static final List<byte[]> BATCHES = List.of(
            batch(Compression.NONE, 1, 10, 0),
            batch(Compression.gzip().build(), 3, 100, 0),
            batch(Compression.zstd().build(), 100, 1 << 20, 0),
            batch(Compression.zstd().build(), 200_000, 0, Long.MAX_VALUE));

    private final Extremes draw;
    private final Uuid topicId;
    private final boolean malformedToo;
    private final Map<Object, IntConsumer> writers = new IdentityHashMap<>();
    private ByteBuf out = Unpooled.buffer();

    /** @param malformedToo whether counts and lengths may be wrong, which can turn other bytes into a long wait */
    KafkaRequests(Extremes draw, Uuid topicId, boolean malformedToo) {
        this.draw = draw;
        this.topicId = topicId;
        this.malformedToo = malformedToo;
    }

    private static byte[] batch(Compression compression, int count, int valueBytes, long timestamp) {
        SimpleRecord[] records = new SimpleRecord[count];
        Arrays.fill(records, new SimpleRecord(timestamp, null, new byte[valueBytes]));
        return Utils.toArray(MemoryRecords.withRecords(compression, records).buffer());
    }

    Request next() {
        ApiKeys key = draw.oneOf(draw.oneIn(4) ? FREQUENT_KEYS : KEYS);
        int entries = draw.oneIn(2) ? 4 : draw.size(draw.oneIn(8) ? ENTRIES_MAX : 400_000);
        writers.clear();
        out = Unpooled.buffer().writeInt(0);
        short version = request(key, entries);
        byte[] frame = ByteBufUtil.getBytes(out.setInt(0, out.writerIndex() - Integer.BYTES));
        return new Request(key + " v" + version + ", " + frame.length + " bytes", frame);
    }

    private short request(ApiKeys key, int entries) {
        short version =
                (short) (key.latestVersion() - draw.below(Math.max(1, key.latestVersion() - key.oldestVersion() + 1)));
        version = (short) Math.max(version, key.oldestVersion());
        byte[] client =
                (draw.oneIn(30) ? "c".repeat(draw.size(Short.MAX_VALUE)) : "fuzz").getBytes(StandardCharsets.UTF_8);
        out.writeShort(key.id)
                .writeShort(version)
                .writeInt(1)
                .writeShort(client.length)
                .writeBytes(client);
        if (key.requestHeaderVersion(version) >= 2) {
            tags(TaggedFields.of(), entries).accept(0);
        }
        struct(key.messageType.requestSchemas()[version], entries, 0);
        return version;
    }

    /**
     * @param entries how many entries a list in the struct may have, with those of its inner lists
     * @param index the place of the struct in its list
     */
    private void struct(Schema schema, int entries, int index) {
        if (schema.isNullable()) {
            out.writeByte(1);
        }
        for (BoundField field : schema.fields()) {
            IntConsumer writer = writers.get(field);
            if (writer == null) {
                writer = writer(field.def.name, field.def.type, entries);
                writers.put(field, writer);
            }
            writer.accept(index);
        }
    }

    private IntConsumer writer(String name, Type type, int entries) {
        if (type instanceof Schema schema) {
            return index -> struct(schema, entries, index);
        }
        if (type instanceof TaggedFields known) {
            return tags(known, entries);
        }
        if (type.isArray()) {
            return list(name, type, entries);
        }
        String kind = type.toString().replaceAll("COMPACT_|NULLABLE_", "");
        boolean compact = type.toString().startsWith("COMPACT");
        return switch (kind) {
            case "STRING" -> sized(type, compact ? 0 : Short.BYTES, text(name));
            case "BYTES" -> sized(type, compact ? 0 : Integer.BYTES, bytes(name, entries));
            case "RECORDS" -> sized(type, compact ? 0 : Integer.BYTES, constant(draw.oneOf(BATCHES)));
            case "UUID" -> id();
            default -> number(name, kind);
        };
    }

    private IntConsumer list(String name, Type type, int entries) {
        boolean compact = type.toString().startsWith("COMPACT");
        int count = draw.oneIn(2)
                ? Math.min(entries, draw.oneIn(6) ? 0 : draw.size(2))
                : draw.oneIn(2) ? entries : draw.size(entries);
        boolean isNull = type.isNullable() && draw.oneIn(4);
        int stated = isNull ? -1 : stated(count);
        IntConsumer element =
                writer(name, type.arrayElementType().orElseThrow(), Math.max(1, entries / Math.max(1, count)));
        return index -> {
            length(compact ? 0 : Integer.BYTES, stated);
            for (int i = 0; !isNull && i < count && out.writerIndex() < FRAME_BYTES_MAX; i++) {
                element.accept(i);
            }
        };
    }

    private IntConsumer tags(TaggedFields known, int entries) {
        Map<Integer, IntConsumer> fields = new TreeMap<>();
        for (Map.Entry<Integer, Field> field : new TreeMap<>(known.fields()).entrySet()) {
            if (draw.oneIn(3)) {
                fields.put(field.getKey(), writer(field.getValue().name, field.getValue().type, entries));
            }
        }
        int unknown = draw.oneIn(12) ? draw.size(entries) : 0;
        int stated = stated(fields.size() + unknown);
        return index -> {
            varint(stated);
            fields.forEach((tag, writer) -> {
                byte[] value = embedded(() -> writer.accept(index));
                varint(tag);
                varint(value.length);
                out.writeBytes(value);
            });
            for (int i = 0; i < unknown && out.writerIndex() < FRAME_BYTES_MAX; i++) {
                varint(100 + i);
                varint(0);
            }
        };
    }

    private IntFunction<byte[]> text(String name) {
        if ((name.contains("regex") || name.contains("pattern")) && draw.oneIn(2)) {
            return constant(utf8(draw.expression()));
        }
        return switch (draw.below(12)) {
            case 0, 1 -> index -> utf8("n" + index);
            case 2 -> index -> utf8(Extremes.colliding(index));
            case 3 -> constant(utf8("x".repeat(draw.oneIn(2) ? Short.MAX_VALUE : draw.size(Short.MAX_VALUE))));
            case 4, 5 -> constant(utf8(draw.oneOf(WORDS)));
            case 6 -> index -> utf8(FuzzedNode.NAMES.get(index % FuzzedNode.NAMES.size()));
            default -> constant(utf8(name.equals("protocol_type") ? "consumer" : FuzzedNode.NAMES.get(0)));
        };
    }

    /** Returns the payloads that the broker parses, where the field has one. */
    private IntFunction<byte[]> bytes(String name, int entries) {
        return constant(
                switch (draw.oneIn(4) ? "" : name) {
                    case "request_data" -> embedded(() -> request(draw.oneOf(KEYS), entries));
                    case "metadata" -> versioned(ConsumerProtocolSubscription.SCHEMAS, entries);
                    case "assignment" -> versioned(ConsumerProtocolAssignment.SCHEMAS, entries);
                    default -> draw.garbage(draw.size(entries));
                });
    }

    private byte[] versioned(Schema[] schemas, int entries) {
        int version = draw.below(schemas.length);
        return embedded(() -> {
            out.writeShort(version);
            struct(schemas[version], entries, 0);
        });
    }

    private byte[] embedded(Runnable write) {
        ByteBuf outer = out;
        out = Unpooled.buffer(16);
        write.run();
        byte[] bytes = ByteBufUtil.getBytes(out);
        out = outer;
        return bytes;
    }

    private IntConsumer sized(Type type, int lengthBytes, IntFunction<byte[]> values) {
        if (type.isNullable() && draw.oneIn(3)) {
            return index -> length(lengthBytes, -1);
        }
        int error = stated(0);
        return index -> {
            byte[] value = values.apply(index);
            length(lengthBytes, value.length + error);
            out.writeBytes(value);
        };
    }

    private IntConsumer id() {
        return switch (draw.below(4)) {
            case 0 -> index -> out.writeLong(0).writeLong(0);
            case 1 -> index -> out.writeLong(7).writeLong(index + 100L);
            default ->
                index -> out.writeLong(topicId.getMostSignificantBits()).writeLong(topicId.getLeastSignificantBits());
        };
    }

    private IntConsumer number(String name, String kind) {
        boolean waits = WAITS.contains(name);
        long first = waits ? draw.oneOf(List.of(-1, 0, 50, 200)) : draw.number();
        int step = !waits && draw.oneIn(2) ? 1 : 0;
        return switch (kind) {
            case "BOOLEAN" -> index -> out.writeBoolean(first > 0);
            case "INT8" -> {
                int code = draw.oneOf(List.of(0, 0, 1, 2, 2, 3, 4, 8, 16, 32, -1));
                yield index -> out.writeByte(code);
            }
            case "INT16", "UINT16" -> index -> out.writeShort((int) first);
            case "INT32", "UNSIGNED_INT32" -> index -> out.writeInt((int) first + step * index);
            case "INT64", "FLOAT64" -> index -> out.writeLong(first + (long) step * index);
            default -> throw new IllegalArgumentException("No writer for " + kind);
        };
    }

    private int stated(int count) {
        return malformedToo && draw.oneIn(60) ? (int) draw.number() : count;
    }

    /** @param lengthBytes 0 for the compact form */
    private void length(int lengthBytes, int length) {
        switch (lengthBytes) {
            case 0 -> varint(length + 1);
            case Short.BYTES -> out.writeShort(length);
            default -> out.writeInt(length);
        }
    }

    private void varint(int value) {
        int rest = value;
        for (; (rest & ~0x7F) != 0; rest >>>= 7) {
            out.writeByte(rest & 0x7F | 0x80);
        }
        out.writeByte(rest);
    }

    private static IntFunction<byte[]> constant(byte[] value) {
        return index -> value;
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Returns a well-formed request with its size field. */
    static byte[] framed(ByteBuffer request) {
        return ByteBuffer.allocate(Integer.BYTES + request.remaining())
                .putInt(request.remaining())
                .put(request)
                .array();
    }
}
