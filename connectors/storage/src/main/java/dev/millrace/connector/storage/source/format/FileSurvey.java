package dev.millrace.connector.storage.source.format;

import dev.millrace.connector.storage.source.config.SourceConfig;
import dev.millrace.connector.storage.store.Location;
import dev.millrace.connector.storage.store.UnavailableException;
import java.io.IOException;
import java.util.List;
import java.util.stream.LongStream;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A bounded look at files ahead of their records, for their types. The first record waits for it, and so does a task's stop. One use. */
public final class FileSurvey {

    private static final Logger LOG = LoggerFactory.getLogger(FileSurvey.class);

    /** So much takes a few seconds. */
    private static final long BYTES_MAX = 50_000_000;

    private static final int LOCAL_FILES_MAX = 5000;

    /** Each takes a few requests. */
    private static final int REMOTE_FILES_MAX = 100;

    /** Reads a file as long as the survey {@link #goesOn}, and {@linkplain #count counts} those bytes. */
    public interface Observer {
        void observe(SourceFile file, FileSurvey survey) throws IOException;
    }

    private long bytesRead;

    private FileSurvey() {}

    /** Passes over a file that can't be read, which the task reports when it reaches it. */
    public static FileSurvey of(List<Location> files, SourceConfig config, Observer observer)
            throws UnavailableException {
        var survey = new FileSurvey();
        for (int i = 0; i < files.size() && survey.goesOn(); i++) {
            try (SourceFile file = SourceFile.open(files.get(i), config)) {
                observer.observe(file, survey);
            } catch (UnavailableException e) {
                throw e;
            } catch (IOException | KafkaException e) {
                LOG.debug("can't look for types: file={} error={}", files.get(i), e.toString());
            }
        }
        return survey;
    }

    public void count(long bytes) {
        bytesRead += bytes;
    }

    public boolean goesOn() {
        return bytesRead < BYTES_MAX;
    }

    public long bytesRead() {
        return bytesRead;
    }

    /** Returns all files, or of too many the first, the last and others at equal distances. */
    public static List<Location> sample(List<Location> files) {
        int countMax = files.stream().anyMatch(Location::isRemote) ? REMOTE_FILES_MAX : LOCAL_FILES_MAX;
        return files.size() <= countMax
                ? files
                : LongStream.range(0, countMax)
                        .mapToObj(i -> files.get((int) (i * (files.size() - 1) / (countMax - 1))))
                        .toList();
    }
}
