package dev.millrace.server.logging;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.logging.ErrorManager;
import java.util.logging.LogRecord;
import java.util.logging.StreamHandler;

/**
 * Appends to a log file. When the file has grown large, it is kept once under the same name with {@code .1}. If the log
 * can't be written, for example on a full disk, that is reported once, and the program continues. Thread-safe.
 */
final class LogFile extends StreamHandler {

    private static final int LINE_BYTES_MAX = 64 << 10;

    private final Path file;
    private final long bytesMax;
    private long bytes;

    LogFile(Path file, long bytesMax) throws IOException {
        this.file = file;
        this.bytesMax = bytesMax;
        setFormatter(new PlainFormatter());
        setErrorManager(new OneLine());
        open();
    }

    private void open() throws IOException {
        OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        bytes = Files.size(file);
        setOutputStream(new Counted(out));
    }

    @Override
    public synchronized void publish(LogRecord record) {
        super.publish(record);
        flush();
        if (bytes >= bytesMax) {
            roll();
        }
    }

    private void roll() {
        try {
            Files.move(file, file.resolveSibling(file.getFileName() + ".1"), StandardCopyOption.REPLACE_EXISTING);
            open();
        } catch (IOException e) {
            reportError(null, e, ErrorManager.OPEN_FAILURE);
        }
    }

    private final class Counted extends FilterOutputStream {

        Counted(OutputStream out) {
            super(out);
        }

        @Override
        public void write(byte[] chunk, int offset, int length) throws IOException {
            out.write(chunk, offset, length);
            bytes += length;
        }
    }

    /** The run then ends with its own message, so one line is enough. */
    private boolean diskIsFull() {
        try {
            return Files.getFileStore(file).getUsableSpace() < LINE_BYTES_MAX;
        } catch (IOException e) {
            return false;
        }
    }

    /** Reports to standard error, the only place left. */
    private final class OneLine extends ErrorManager {

        private boolean told;

        @Override
        public synchronized void error(String message, Exception e, int code) {
            if (!told && !diskIsFull()) {
                told = true;
                System.err.println("millrace: the log file " + file + " can't be written: "
                        + (e == null ? message : e.getMessage()));
            }
        }
    }
}
