package dev.millrace.connector.parquet.sink;

import dev.millrace.connector.parquet.type.StoredType;
import dev.millrace.rows.contract.batch.ColumnVector;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.ParquetProperties;
import org.apache.parquet.column.page.DictionaryPage;
import org.apache.parquet.column.page.PageWriter;
import org.apache.parquet.column.statistics.Statistics;
import org.apache.parquet.column.values.ValuesWriter;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.schema.LogicalTypeAnnotation.DecimalLogicalTypeAnnotation;
import org.apache.parquet.schema.PrimitiveComparator;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.apache.parquet.schema.Type;
import org.jspecify.annotations.Nullable;

/**
 * Makes the pages of one scalar column in a row group, with Parquet's encoders. Parquet's own column writer is slower, mostly
 * for its statistics. One thread.
 */
final class ColumnChunk {
    private final PrimitiveType type;
    private final PrimitiveTypeName physical;
    private final boolean isRepeated;
    private final PageWriter pages;
    private final ValuesWriter repetitions;
    private final ValuesWriter definitions;
    private final ValuesWriter values;
    private final ByteBuffer longDecimal = ByteBuffer.allocate(StoredType.FIXED_BYTES);

    /** Decimals of one length have the order of their bytes, of which the first has a sign. Text has that order without a sign. */
    private final boolean isSigned;

    private final boolean hasOrderOfBytes;

    // Of the open page.
    private Statistics<?> statistics;
    private byte @Nullable [] least;
    private byte @Nullable [] greatest;
    private int count;
    private int rows;

    ColumnChunk(ColumnDescriptor column, PageWriter pages, ParquetProperties properties) {
        this.type = column.getPrimitiveType();
        this.physical = type.getPrimitiveTypeName();
        this.isRepeated = column.getMaxRepetitionLevel() > 0;
        this.pages = pages;
        this.repetitions = properties.newRepetitionLevelWriter(column);
        this.definitions = properties.newDefinitionLevelWriter(column);
        this.values = properties.newValuesWriter(column);
        this.isSigned = physical == PrimitiveTypeName.FIXED_LEN_BYTE_ARRAY
                && type.getLogicalTypeAnnotation() instanceof DecimalLogicalTypeAnnotation;
        this.hasOrderOfBytes =
                isSigned || PrimitiveComparator.UNSIGNED_LEXICOGRAPHICAL_BINARY_COMPARATOR.equals(type.comparator());
        this.statistics = Statistics.createStats(type);
    }

    void addNull(int repetition, int definition) {
        addLevels(repetition, definition);
        statistics.incrementNumNulls();
    }

    /** Adds the next value of a row. */
    void add(ByteBuffer row, int repetition, int definition) {
        addLevels(repetition, definition);
        switch (physical) {
            case BOOLEAN -> addNumber(row.get());
            case INT32, FLOAT -> addNumber(row.getInt());
            case INT64, DOUBLE -> addNumber(row.getLong());
            default -> {
                int length = row.getInt();
                int start = row.position();
                addBytes(row.array(), row.arrayOffset() + start, length);
                row.position(start + length);
            }
        }
    }

    /** Adds a range of rows to a column that is not nested. The vector comes from {@link StoredVectors}. */
    void add(ColumnVector vector, int from, int to) {
        int definition = type.isRepetition(Type.Repetition.REQUIRED) ? 0 : 1;
        for (int row = from; row < to; row++) {
            if (vector.isNull(row)) {
                addNull(0, 0);
                continue;
            }
            addLevels(0, definition);
            if (vector.type().hasBytes()) {
                addBytes(vector.bytes(), vector.start(row), vector.length(row));
            } else {
                addNumber(vector.getLong(row));
            }
        }
    }

    /** @param number for a float its bits, and for a decimal its digits */
    private void addNumber(long number) {
        switch (physical) {
            case BOOLEAN -> {
                values.writeBoolean(number != 0);
                statistics.updateStats(number != 0);
            }
            case INT32 -> {
                values.writeInteger((int) number);
                statistics.updateStats((int) number);
            }
            case INT64 -> {
                values.writeLong(number);
                statistics.updateStats(number);
            }
            case FLOAT -> {
                float value = Float.intBitsToFloat((int) number);
                values.writeFloat(value);
                statistics.updateStats(value);
            }
            case DOUBLE -> {
                double value = Double.longBitsToDouble(number);
                values.writeDouble(value);
                statistics.updateStats(value);
            }
            default -> {
                longDecimal.putLong(0, number < 0 ? -1 : 0).putLong(Long.BYTES, number);
                addBytes(longDecimal.array(), longDecimal.capacity() - type.getTypeLength(), type.getTypeLength());
            }
        }
    }

    private void addLevels(int repetition, int definition) {
        if (isRepeated) {
            repetitions.writeInteger(repetition);
        }
        definitions.writeInteger(definition);
        count++;
        rows += repetition == 0 ? 1 : 0;
    }

    private void addBytes(byte[] row, int start, int length) {
        // A dictionary copies a reused array, instead of keeping the whole row.
        Binary value = Binary.fromReusedByteArray(row, start, length);
        values.writeBytes(value);
        if (!hasOrderOfBytes) {
            statistics.updateStats(value);
            return;
        }
        int end = start + length;
        if (least == null || compare(row, start, end, least) < 0) {
            least = Arrays.copyOfRange(row, start, end);
        }
        if (greatest == null || compare(row, start, end, greatest) > 0) {
            greatest = Arrays.copyOfRange(row, start, end);
        }
    }

    /** Most values differ early, so this loop is faster than {@code Arrays.compareUnsigned}. */
    private int compare(byte[] row, int start, int end, byte[] other) {
        int common = Math.min(end - start, other.length);
        for (int i = 0; i < common; i++) {
            byte own = row[start + i];
            if (own != other[i]) {
                return isSigned && i == 0 ? own - other[i] : Byte.compareUnsigned(own, other[i]);
            }
        }
        return end - start - other.length;
    }

    int pageRows() {
        return rows;
    }

    long pageBytes() {
        return repetitions.getBufferedSize() + definitions.getBufferedSize() + values.getBufferedSize();
    }

    /** Returns the size of the compressed pages and of the open one. */
    long bytes() {
        return pages.getMemSize() + pageBytes();
    }

    /** Compresses the open page. Call it between rows. */
    void endPage() throws IOException {
        if (least != null && greatest != null) {
            statistics.updateStats(Binary.fromConstantByteArray(least));
            statistics.updateStats(Binary.fromConstantByteArray(greatest));
        }
        // The encoding of the values is known once their bytes are.
        BytesInput page = BytesInput.concat(repetitions.getBytes(), definitions.getBytes(), values.getBytes());
        pages.writePage(
                page,
                count,
                rows,
                statistics,
                repetitions.getEncoding(),
                definitions.getEncoding(),
                values.getEncoding());
        repetitions.reset();
        definitions.reset();
        values.reset();
        statistics = Statistics.createStats(type);
        least = null;
        greatest = null;
        count = 0;
        rows = 0;
    }

    /** Writes the last page and the dictionary. */
    void end() throws IOException {
        if (count > 0) {
            endPage();
        }
        DictionaryPage dictionary = values.toDictPageAndClose();
        if (dictionary != null) {
            pages.writeDictionaryPage(dictionary);
        }
    }
}
