package dev.millrace.connector.elasticsearch.source.reading;

/** Decides how many documents to ask for, so that a page stays small in memory whatever the size of the documents. One thread. */
public final class PageSize {

    private static final int FIRST = 100;

    /** A few small documents among large ones must not make the cluster fetch a thousand of those. */
    private static final int GROWTH_MAX = 10;

    private final int documentsMax;
    private final long bytesMax;
    private int documents;

    /** @param bytesMax the size of a page that is aimed at */
    public PageSize(int documentsMax, long bytesMax) {
        this.documentsMax = documentsMax;
        this.bytesMax = bytesMax;
        this.documents = Math.min(FIRST, documentsMax);
    }

    public int documents() {
        return documents;
    }

    /** Adjusts the size to the documents of a page. */
    public void received(int count, long bytes) {
        if (count > 0) {
            long fitting = bytesMax / Math.max(1, bytes / count);
            documents = (int) Math.max(1, Math.min(Math.min(documentsMax, (long) documents * GROWTH_MAX), fitting));
        }
    }

    /** Halves the size after a page that was too large to receive. */
    public void shrink() {
        documents = Math.max(1, documents / 2);
    }
}
