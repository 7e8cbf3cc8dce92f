package dev.millrace.connector.storage.source;

import dev.millrace.connector.storage.source.format.SourceFile;
import dev.millrace.connector.storage.source.format.SourceFormat;
import dev.millrace.connector.storage.source.offset.FileMatch;
import dev.millrace.connector.storage.source.offset.FilePosition;
import dev.millrace.connector.storage.source.offset.KnownFile;
import dev.millrace.connector.storage.store.FileLook;
import dev.millrace.connector.storage.store.FolderFields;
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

    private final SourceFormat format;

    FileContents(SourceFormat format) {
        this.format = format;
    }

    @Override
    public boolean continues(FileLook file, KnownFile known) {
        if (format.hasFolderFields() && FolderFields.differ(file.path(), known.path())) {
            return false;
        }
        FilePosition position = known.position();
        if (position == null || file.equals(known.look()) || known.isSameObject(file)) {
            return true;
        }
        try (SourceFile opened = SourceFile.open(file.path(), format.config())) {
            return opened.continues(position);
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
            return OpenFile.repeats(file.path(), format, position);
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

    /** Returns a checksum of a file's beginning, which never changes; empty until that is complete. */
    OptionalLong beginning(FileLook file) {
        if (file.path().isRemote()) {
            return OptionalLong.of(file.path().toString().hashCode()); // Objects are never renamed.
        }
        try (SourceFile opened = SourceFile.open(file.path(), format.config())) {
            return format.beginning(opened);
        } catch (NoSuchFileException e) {
            return OptionalLong.empty();
        } catch (EOFException | ZipException | KafkaException e) {
            // The task that takes the file says what is wrong with it.
            return OptionalLong.of(0);
        } catch (IOException e) {
            throw new UncheckedIOException("can't read " + file.path(), e);
        }
    }
}
