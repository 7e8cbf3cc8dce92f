package dev.millrace.connector.csv;

/** Reads files that are moved or deleted once all their records are written. */
public final class FileMovingTask extends CsvSourceTask {

    @Override
    public boolean wantsCommits() {
        return true;
    }
}
