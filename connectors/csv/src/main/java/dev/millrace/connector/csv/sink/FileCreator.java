package dev.millrace.connector.csv.sink;

import dev.millrace.connector.csv.sink.row.Columns;
import dev.millrace.connector.csv.sink.row.RecordException;
import dev.millrace.connector.csv.sink.row.RowPrinter;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;

/** Creates the files of a topic partition, with their folders and headers. */
final class FileCreator {

    /** Opens a new file for writing. */
    @FunctionalInterface
    interface Opener {

        Opener DISK = path -> FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);

        FileChannel open(Path path) throws IOException;
    }

    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private final CsvSinkConfig config;
    private final ManifestFile manifests;
    private final RowPrinter printer;
    private final Opener opener;
    private final Set<Path> foldersInUse = new HashSet<>();

    FileCreator(CsvSinkConfig config, ManifestFile manifests, RowPrinter printer, Opener opener) {
        this.config = config;
        this.manifests = manifests;
        this.printer = printer;
        this.opener = opener;
    }

    /**
     * Creates the file that begins with a record.
     *
     * @param last the partition's manifest
     */
    OutputFile create(SinkRecord first, Columns columns, Manifest last, long nowMs)
            throws IOException, RecordException {
        byte[] header = header(columns);
        // The first file of all must have the plain name, so that a stranger's file is not taken for it.
        Path target = config.fileName()
                .plainName(first)
                .map(this::target)
                .filter(plain ->
                        last.next() == 0 || !Files.exists(config.output().resolve(plain)))
                .orElse(target(config.fileName().name(first)));
        manifests.requireFree(target);
        return create(target, header, columns.count(), last, nowMs);
    }

    byte[] header(Columns columns) throws RecordException {
        return config.hasHeader() ? printer.header(columns) : new byte[0];
    }

    /** Creates the file that gets a name when it is finished. */
    OutputFile create(Path target, byte[] header, int columnCount, Manifest last, long nowMs) throws IOException {
        Path absolute = config.output().resolve(target).normalize();
        if (!absolute.startsWith(config.output())) {
            throw new ConnectException(absolute + " is not in " + config.output() + "; see file.name.template");
        }
        manifests.requireOwn(target, last);
        Path folder = absolute.resolveSibling("");
        Folders.create(folder);
        if (foldersInUse.add(folder)) {
            manifests.deleteLeftovers(last, folder);
        }
        Manifest.Move move = manifests.newMove(target);
        FileChannel channel = opener.open(config.output().resolve(move.temporary()));
        OutputFile file = new OutputFile(move, columnCount, nowMs, channel, config.compresses());
        if (config.writesByteOrderMark()) {
            file.writeHeader(BYTE_ORDER_MARK.getBytes(config.rowFormat().charset()));
        }
        file.writeHeader(header);
        return file;
    }

    Path target(String name) {
        return Path.of(config.compresses() && !name.endsWith(".gz") ? name + ".gz" : name);
    }

    /** Deletes the temporary files of the partition. Call it when all of them are given up. */
    void deleteAll(Manifest last) throws IOException {
        for (Path folder : foldersInUse) {
            manifests.deleteLeftovers(last, folder);
        }
    }
}
