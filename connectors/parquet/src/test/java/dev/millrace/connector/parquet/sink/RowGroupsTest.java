package dev.millrace.connector.parquet.sink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connector.parquet.type.Codecs;
import dev.millrace.connector.parquet.type.DecimalTypes;
import dev.millrace.connector.storage.sink.FileLayout;
import dev.millrace.connector.storage.sink.row.RowBuffer;
import dev.millrace.rows.ValueException;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.parquet.ParquetReadOptions;
import org.apache.parquet.column.ColumnWriteStore;
import org.apache.parquet.column.ParquetProperties;
import org.apache.parquet.conf.PlainParquetConfiguration;
import org.apache.parquet.hadoop.ColumnChunkPageWriteStore;
import org.apache.parquet.hadoop.ParquetFileReader;
import org.apache.parquet.hadoop.ParquetFileWriter;
import org.apache.parquet.hadoop.metadata.BlockMetaData;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.apache.parquet.io.ColumnIOFactory;
import org.apache.parquet.io.LocalInputFile;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.io.api.RecordConsumer;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.Type;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the sink's files with those that Parquet's own record writer makes of the same random rows. */
class RowGroupsTest {

    private static final Schema ITEM = SchemaBuilder.struct()
            .field("count", Schema.INT32_SCHEMA)
            .field(
                    "tags",
                    SchemaBuilder.array(Schema.OPTIONAL_STRING_SCHEMA)
                            .optional()
                            .build())
            .optional()
            .build();
    private static final Schema ROW = SchemaBuilder.struct()
            .field("id", Schema.INT64_SCHEMA)
            .field("note", Schema.OPTIONAL_STRING_SCHEMA)
            .field("amount", Decimal.builder(2).optional().build())
            .field("paid", Schema.OPTIONAL_BOOLEAN_SCHEMA)
            .field("item", ITEM)
            .field("items", SchemaBuilder.array(ITEM).build())
            .field(
                    "rates",
                    SchemaBuilder.map(Schema.INT32_SCHEMA, Schema.OPTIONAL_FLOAT64_SCHEMA)
                            .optional()
                            .build())
            .field("share", Schema.FLOAT32_SCHEMA)
            .field("data", Schema.BYTES_SCHEMA)
            .build();

    private final Random random = new Random(1);
    private final FileSchema schema = new FileSchema(ROW, false, new DecimalTypes(18, false));

    @TempDir
    Path folder;

    @Test
    void pages_and_statistics_equal_those_of_parquets_writer() throws Exception {
        List<byte[]> rows = rows(22_000);
        Path ours = write(rows, 1 << 29);
        Path theirs = writeWithParquet(rows);

        try (ParquetFileReader our = open(ours);
                ParquetFileReader their = open(theirs)) {
            assertThat(our.getRowGroups()).hasSize(1);
            List<ColumnChunkMetaData> expected = their.getRowGroups().get(0).getColumns();
            for (int i = 0; i < expected.size(); i++) {
                ColumnChunkMetaData chunk =
                        our.getRowGroups().get(0).getColumns().get(i);
                assertThat(chunk.getStatistics()).isEqualTo(expected.get(i).getStatistics());
                assertThat(chunk.getEncodings()).isEqualTo(expected.get(i).getEncodings());
                assertThat(our.readOffsetIndex(chunk).getPageCount()).isEqualTo(2);
                assertThat(our.readColumnIndex(chunk).getMinValues())
                        .isEqualTo(their.readColumnIndex(expected.get(i)).getMinValues());
                assertThat(our.readColumnIndex(chunk).getMaxValues())
                        .isEqualTo(their.readColumnIndex(expected.get(i)).getMaxValues());
                assertThat(bytes(ours, chunk).equals(bytes(theirs, expected.get(i))))
                        .as("the pages of " + chunk.getPath())
                        .isTrue();
            }
        }
    }

    @Test
    void a_full_row_group_is_followed_by_another() throws Exception {
        try (ParquetFileReader file = open(write(rows(5_000), 100_000))) {
            List<BlockMetaData> groups = file.getRowGroups();

            assertThat(file.getRecordCount()).isEqualTo(5_000);
            assertThat(groups)
                    .hasSizeGreaterThan(2)
                    .allSatisfy(group -> assertThat(group.getCompressedSize()).isLessThan(110_000));
        }
    }

    @Test
    void the_row_groups_of_dozens_of_files_share_a_part_of_the_heap() throws Exception {
        long sharedBytes = Runtime.getRuntime().maxMemory() / 8;
        var layout = new ParquetLayout(schema, CompressionCodecName.UNCOMPRESSED, sharedBytes);
        List<RowGroups> files = new ArrayList<>();
        for (int i = 0; i < 24; i++) {
            files.add(new RowGroups(layout, OutputStream.nullOutputStream()));
        }
        byte[] data = new byte[64 << 10];
        long mostBytes = 0;
        for (long written = 0; written < 2 * sharedBytes; written += (long) files.size() * data.length) {
            random.nextBytes(data);
            var buffer = new RowBuffer();
            Column.Group.encodeFields(schema.columns(), ((Struct) value(ROW)).put("data", data), buffer);
            for (RowGroups file : files) {
                file.write(buffer.toBytes());
            }
            mostBytes = Math.max(
                    mostBytes, files.stream().mapToLong(RowGroups::pendingBytes).sum());
        }
        for (RowGroups file : files) {
            file.finish();
        }

        assertThat(mostBytes).isBetween(sharedBytes / 2, sharedBytes * 11 / 10);
    }

    private List<byte[]> rows(int count) throws ValueException {
        var buffer = new RowBuffer();
        List<byte[]> rows = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            buffer.clear();
            Column.Group.encodeFields(schema.columns(), (Struct) value(ROW), buffer);
            rows.add(buffer.toBytes());
        }
        return rows;
    }

    private Object value(Schema type) {
        if (type.isOptional() && random.nextInt(5) == 0) {
            return null;
        }
        return switch (type.type()) {
            case BOOLEAN -> random.nextBoolean();
            case INT32 -> random.nextInt(-50, 50);
            case INT64 -> random.nextLong();
            case FLOAT32 -> random.nextFloat() - 0.5f;
            case FLOAT64 -> random.nextGaussian();
            case STRING -> Character.toString(random.nextInt(0x200)).repeat(random.nextInt(3));
            case BYTES ->
                type.name() != null ? BigDecimal.valueOf(random.nextLong() >> random.nextInt(64), 2) : bytes();
            case ARRAY ->
                Stream.generate(() -> value(type.valueSchema()))
                        .limit(random.nextInt(3))
                        .toList();
            case MAP -> {
                Map<Object, Object> map = new LinkedHashMap<>();
                for (int left = random.nextInt(3); left > 0; left--) {
                    map.put(value(type.keySchema()), value(type.valueSchema()));
                }
                yield map;
            }
            default -> {
                var struct = new Struct(type);
                type.fields().forEach(field -> struct.put(field, value(field.schema())));
                yield struct;
            }
        };
    }

    private byte[] bytes() {
        byte[] bytes = new byte[random.nextInt(12)];
        random.nextBytes(bytes);
        return bytes;
    }

    private static ByteBuffer bytes(Path file, ColumnChunkMetaData chunk) throws IOException {
        return ByteBuffer.wrap(Files.readAllBytes(file), (int) chunk.getStartingPos(), (int) chunk.getTotalSize());
    }

    private static ParquetFileReader open(Path file) throws IOException {
        return ParquetFileReader.open(
                new LocalInputFile(file),
                ParquetReadOptions.builder(new PlainParquetConfiguration())
                        .withCodecFactory(new Codecs(size -> {}))
                        .build());
    }

    private Path write(List<byte[]> rows, long rowGroupBytes) throws IOException {
        Path path = folder.resolve("ours");
        try (OutputStream out = Files.newOutputStream(path)) {
            FileLayout.RowWriter writer =
                    new ParquetLayout(schema, CompressionCodecName.UNCOMPRESSED, rowGroupBytes).open(out);
            for (byte[] row : rows) {
                writer.write(row);
            }
            writer.finish();
        }
        return path;
    }

    private Path writeWithParquet(List<byte[]> rows) throws IOException {
        MessageType message = schema.message();
        ParquetProperties properties = ParquetProperties.builder()
                .withDictionaryPageSize((4 << 20) / message.getPaths().size())
                .build();
        var pages = new ColumnChunkPageWriteStore(
                new Codecs(size -> {}).getCompressor(CompressionCodecName.UNCOMPRESSED),
                message,
                properties.getAllocator(),
                properties.getColumnIndexTruncateLength());
        ColumnWriteStore columns = properties.newColumnWriteStore(message, pages);
        RecordConsumer records = new ColumnIOFactory().getColumnIO(message).getRecordWriter(columns);
        for (byte[] row : rows) {
            records.startMessage();
            addFields(message, ByteBuffer.wrap(row), records);
            records.endMessage();
        }
        records.flush();
        columns.flush();

        Path path = folder.resolve("theirs");
        try (OutputStream out = Files.newOutputStream(path)) {
            var file = new ParquetFileWriter(
                    new StreamFile(out), message, ParquetFileWriter.Mode.CREATE, 1 << 29, 0, null, properties);
            file.start();
            file.startBlock(rows.size());
            pages.flushToFileWriter(file);
            file.endBlock();
            file.end(Map.of());
        }
        return path;
    }

    private static void addFields(GroupType group, ByteBuffer row, RecordConsumer out) {
        for (int i = 0; i < group.getFieldCount(); i++) {
            Type field = group.getType(i);
            int count = field.isRepetition(Type.Repetition.REPEATED) ? row.getInt() : row.get();
            if (count > 0) {
                out.startField(field.getName(), i);
                for (; count > 0; count--) {
                    addValue(field, row, out);
                }
                out.endField(field.getName(), i);
            }
        }
    }

    private static void addValue(Type type, ByteBuffer row, RecordConsumer out) {
        if (!type.isPrimitive()) {
            out.startGroup();
            addFields(type.asGroupType(), row, out);
            out.endGroup();
            return;
        }
        switch (type.asPrimitiveType().getPrimitiveTypeName()) {
            case BOOLEAN -> out.addBoolean(row.get() != 0);
            case INT32 -> out.addInteger(row.getInt());
            case INT64 -> out.addLong(row.getLong());
            case FLOAT -> out.addFloat(row.getFloat());
            case DOUBLE -> out.addDouble(row.getDouble());
            default -> {
                byte[] bytes = new byte[row.getInt()];
                row.get(bytes);
                out.addBinary(Binary.fromConstantByteArray(bytes));
            }
        }
    }
}
