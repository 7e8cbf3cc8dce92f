package dev.millrace.streams.process.progress;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.binary.BinaryInput;
import dev.millrace.rows.binary.BinaryOutput;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.zip.DeflaterInputStream;
import java.util.zip.InflaterInputStream;

/**
 * Stores thousands of numbers in a few hundred bytes, since most of them are equal and their names are left out. A binary trie on the
 * bits of a name's hash leads to its number, and branches only until the remaining numbers are equal. So a name that was not stored
 * gets the number of another one.
 *
 * <p>The bytes are deflated varints: the count of distinct numbers, the steps between them in ascending order, and the trie in preorder.
 */
final class PackedNumbers {
    /** Any other node is a leaf, with the index of its number. */
    private static final int BRANCH = -1;

    private record Leaf(long path, int index) {}

    private PackedNumbers() {}

    /** Packs at least one number. The names are those of {@link CommittedNumbers#nameOf}. */
    static byte[] pack(Map<String, Long> numbers) {
        long[] distinct = numbers.values().stream()
                .mapToLong(Long::longValue)
                .distinct()
                .sorted()
                .toArray();
        var out = new BinaryOutput();
        out.writeLong(distinct.length);
        for (int i = 0; i < distinct.length; i++) {
            out.writeLong(distinct[i] - (i == 0 ? 0 : distinct[i - 1]));
        }
        List<Leaf> leaves = numbers.entrySet().stream()
                .map(each -> new Leaf(pathOf(each.getKey()), Arrays.binarySearch(distinct, each.getValue())))
                .toList();
        write(leaves, 1, out);
        try (var deflated = new DeflaterInputStream(new ByteArrayInputStream(out.toBytes()))) {
            return deflated.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void write(List<Leaf> leaves, long bit, BinaryOutput out) {
        int first = leaves.isEmpty() ? 0 : leaves.get(0).index();
        boolean differ = leaves.stream().anyMatch(leaf -> leaf.index() != first);
        out.writeLong(differ ? BRANCH : first);
        if (differ) {
            write(leaves.stream().filter(leaf -> (leaf.path() & bit) == 0).toList(), bit << 1, out);
            write(leaves.stream().filter(leaf -> (leaf.path() & bit) != 0).toList(), bit << 1, out);
        }
    }

    /** Returns the function from a name to its number. */
    static Function<String, Long> unpack(ByteBuffer packed) throws IOException {
        try (var inflated = new InflaterInputStream(new ByteArrayInputStream(
                packed.array(), packed.arrayOffset() + packed.position(), packed.remaining()))) {
            var in = new BinaryInput(inflated.readAllBytes(), 0);
            long[] distinct = new long[in.readLength()];
            for (int i = 0; i < distinct.length; i++) {
                distinct[i] = in.readLong() + (i == 0 ? 0 : distinct[i - 1]);
            }
            LongUnaryOperator trie = read(in, 1, distinct);
            return name -> trie.applyAsLong(pathOf(name));
        } catch (ValueException e) {
            throw new IOException(e);
        }
    }

    private static LongUnaryOperator read(BinaryInput in, long bit, long[] distinct) throws ValueException {
        int node = in.readInt();
        if (node != BRANCH) {
            return path -> distinct[node];
        }
        LongUnaryOperator zero = read(in, bit << 1, distinct);
        LongUnaryOperator one = read(in, bit << 1, distinct);
        return path -> ((path & bit) == 0 ? zero : one).applyAsLong(path);
    }

    /** A path begins at its lowest bit. The tag is there, since numbers of one kind are often equal. */
    private static long pathOf(String name) {
        int tagAt = name.length() - 1;
        return (Long.parseLong(name, 0, tagAt, Character.MAX_RADIX) << Byte.SIZE) | name.charAt(tagAt);
    }
}
