package dev.millrace.connector.csv.source;

import dev.millrace.connector.csv.source.config.CsvSourceConfig;
import dev.millrace.connector.csv.source.file.FileBytes;
import dev.millrace.connector.csv.source.file.FileHead;
import dev.millrace.connector.csv.source.file.FileLook;
import dev.millrace.connector.csv.source.offset.FileMatch;
import dev.millrace.connector.csv.source.offset.FilePosition;
import dev.millrace.connector.csv.source.offset.KnownFile;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.util.OptionalLong;
import java.util.zip.ZipException;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compares the contents of files with the fingerprints in source offsets. */
final class FileContents implements FileMatch.Contents {

    private static final Logger LOG = LoggerFactory.getLogger(FileContents.class);

    private final CsvSourceConfig config;

    FileContents(CsvSourceConfig config) {
        this.config = config;
    }

    @Override
    public boolean continues(FileLook file, KnownFile known) {
        FilePosition position = known.position();
        if (position == null || file.equals(known.look())) {
            return true;
        }
        try (FileBytes bytes = FileBytes.open(file.path())) {
            return CsvFile.isSame(bytes, FileHead.of(bytes), position);
        } catch (NoSuchFileException | EOFException | ZipException e) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException("can't read " + file.path(), e);
        }
    }

    @Override
    public boolean repeats(FileLook file, KnownFile known) {
        FilePosition position = known.position();
        if (position == null) {
            return false;
        }
        try {
            return CsvFile.repeats(file.path(), config, position);
        } catch (NoSuchFileException | EOFException | ZipException e) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException("can't read " + file.path(), e);
        } catch (KafkaException e) {
            // Its header does not match the settings. If the file is to be read, that fails for the same reason.
            LOG.debug("can't compare: file={} error={}", file.path(), e.toString());
            return false;
        }
    }

    /** Returns a checksum of the header and the first row, which never change; empty until both are complete. */
    OptionalLong beginning(FileLook file) {
        try (FileBytes bytes = FileBytes.open(file.path())) {
            return FileHead.of(bytes).crcOfLines(config.header().isFirstRow() ? 2 : 1, !config.awaitsRows());
        } catch (NoSuchFileException e) {
            return OptionalLong.empty();
        } catch (EOFException | ZipException e) {
            // The task that takes the file says what is wrong with it.
            return OptionalLong.of(0);
        } catch (IOException e) {
            throw new UncheckedIOException("can't read " + file.path(), e);
        }
    }
}
