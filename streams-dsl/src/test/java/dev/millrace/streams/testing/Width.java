package dev.millrace.streams.testing;

/** The number of partitions of tables that are joined by key. That of an aggregate is open until it is joined. */
final class Width {

    private Integer count;
    private Width same;

    Width(Integer count) {
        this.count = count;
    }

    boolean fits(Width other) {
        return root().count == null
                || other.root().count == null
                || root().count.equals(other.root().count);
    }

    void unite(Width other) {
        if (root() != other.root()) {
            root().count = root().count != null ? root().count : other.root().count;
            other.root().same = root();
        }
    }

    private Width root() {
        return same == null ? this : same.root();
    }
}
