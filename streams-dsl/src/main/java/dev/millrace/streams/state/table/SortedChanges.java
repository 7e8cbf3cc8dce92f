package dev.millrace.streams.state.table;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Changes in the order of their keys: a treap whose nodes are copied before a write if an open cursor may see them. So a cursor is a snapshot
 * that costs nothing to take. The caller serializes its calls, except those to cursors.
 */
final class SortedChanges {

    /** The heap of a node and of the headers of its arrays. */
    private static final int ROW_BYTES = 80;

    private final AtomicInteger openCursors = new AtomicInteger();
    private @Nullable Node root;
    private long version;
    private long insertions;
    private long heapBytes;

    private static final class Node {
        final byte[] key;
        final int priority;
        final long version;
        byte @Nullable [] value;

        @Nullable
        Node left;

        @Nullable
        Node right;

        Node(byte[] key, byte @Nullable [] value, int priority, long version) {
            this.key = key;
            this.value = value;
            this.priority = priority;
            this.version = version;
        }
    }

    /** Records a value, or with null a deletion. */
    void put(byte[] key, byte @Nullable [] value) {
        root = insert(root, key, value);
    }

    /** Forgets the change of a key. */
    void remove(byte[] key) {
        root = without(root, key);
    }

    /** Forgets the changes of all lower keys. */
    void removeBelow(byte[] key) {
        root = from(root, key);
    }

    /** Returns an estimate of the heap that nodes, keys and values take. */
    long heapBytes() {
        return heapBytes;
    }

    /** Returns the changes of a range, including deletions. */
    Cursor scan(KeyRange range, boolean forward) {
        version++;
        openCursors.incrementAndGet();
        return new Walk(range, forward);
    }

    private Node insert(@Nullable Node tree, byte[] key, byte @Nullable [] value) {
        if (tree == null) {
            heapBytes += rowBytes(key, value);
            return new Node(key, value, nextPriority(), version);
        }
        Node node = writable(tree);
        int order = Arrays.compareUnsigned(key, node.key);
        if (order == 0) {
            heapBytes += rowBytes(key, value) - rowBytes(key, node.value);
            node.value = value;
            return node;
        }
        Node child = insert(order < 0 ? node.left : node.right, key, value);
        boolean rises = child.priority > node.priority;
        if (order < 0) {
            node.left = rises ? child.right : child;
            if (rises) {
                child.right = node;
            }
        } else {
            node.right = rises ? child.left : child;
            if (rises) {
                child.left = node;
            }
        }
        return rises ? child : node;
    }

    private @Nullable Node without(@Nullable Node tree, byte[] key) {
        if (tree == null) {
            return null;
        }
        int order = Arrays.compareUnsigned(key, tree.key);
        if (order == 0) {
            heapBytes -= rowBytes(key, tree.value);
            return join(tree.left, tree.right);
        }
        Node node = writable(tree);
        if (order < 0) {
            node.left = without(node.left, key);
        } else {
            node.right = without(node.right, key);
        }
        return node;
    }

    private @Nullable Node from(@Nullable Node tree, byte[] key) {
        if (tree == null) {
            return null;
        }
        if (Arrays.compareUnsigned(tree.key, key) < 0) {
            heapBytes -= rowBytes(tree.key, tree.value) + treeBytes(tree.left);
            return from(tree.right, key);
        }
        Node node = writable(tree);
        node.left = from(node.left, key);
        return node;
    }

    private static long treeBytes(@Nullable Node tree) {
        return tree == null ? 0 : rowBytes(tree.key, tree.value) + treeBytes(tree.left) + treeBytes(tree.right);
    }

    private static long rowBytes(byte[] key, byte @Nullable [] value) {
        return (long) ROW_BYTES + key.length + (value == null ? 0 : value.length);
    }

    private @Nullable Node join(@Nullable Node low, @Nullable Node high) {
        if (low == null || high == null) {
            return low == null ? high : low;
        }
        if (low.priority > high.priority) {
            Node node = writable(low);
            node.right = join(node.right, high);
            return node;
        }
        Node node = writable(high);
        node.left = join(low, node.left);
        return node;
    }

    private Node writable(Node node) {
        if (node.version == version || openCursors.get() == 0) {
            return node;
        }
        var copy = new Node(node.key, node.value, node.priority, version);
        copy.left = node.left;
        copy.right = node.right;
        return copy;
    }

    /** Scrambles a counter as SplitMix64 does, so that the depth does not depend on the keys. */
    private int nextPriority() {
        long bits = ++insertions * 0x9E3779B97F4A7C15L;
        bits = (bits ^ (bits >>> 30)) * 0xBF58476D1CE4E5B9L;
        return (int) (((bits ^ (bits >>> 27)) * 0x94D049BB133111EBL) >>> 32);
    }

    private final class Walk implements Cursor {
        private final ArrayDeque<Node> path = new ArrayDeque<>();
        private final KeyRange range;
        private final boolean forward;
        private boolean closed;

        Walk(KeyRange range, boolean forward) {
            this.range = range;
            this.forward = forward;
            descend(root);
        }

        private void descend(@Nullable Node tree) {
            Node node = tree;
            while (node != null) {
                boolean skipped = forward ? range.startsAfter(node.key) : range.endsBefore(node.key);
                if (!skipped) {
                    path.push(node);
                }
                node = skipped == forward ? node.right : node.left;
            }
        }

        @Override
        public @Nullable ByteRow next() {
            Node node = path.poll();
            if (node == null || (forward ? range.endsBefore(node.key) : range.startsAfter(node.key))) {
                close();
                return null;
            }
            descend(forward ? node.right : node.left);
            return new ByteRow(node.key, node.value);
        }

        @Override
        public void close() {
            if (!closed) {
                closed = true;
                path.clear();
                openCursors.decrementAndGet();
            }
        }
    }
}
