package dev.millrace.connector.storage.store;

/** A file that has changed since it was read, and so is neither moved nor deleted. */
public final class ChangedFileException extends StoreException {

    public ChangedFileException(Location file) {
        super(file + " has changed since it was read", null);
    }
}
