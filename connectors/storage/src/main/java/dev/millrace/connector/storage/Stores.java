package dev.millrace.connector.storage;

import dev.millrace.connector.storage.store.Location;
import dev.millrace.connector.storage.store.OutputStore;
import dev.millrace.connector.storage.store.local.FileOpener;
import dev.millrace.connector.storage.store.local.LocalFile;
import dev.millrace.connector.storage.store.local.LocalOutput;
import dev.millrace.connector.storage.store.s3.S3Connection;
import dev.millrace.connector.storage.store.s3.S3Location;
import dev.millrace.connector.storage.store.s3.S3Settings;
import dev.millrace.connector.support.SettingException;
import dev.millrace.rows.contract.problem.Problem;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.jspecify.annotations.Nullable;

/** Finds the store of a path or URL, and owns the connections to it. The SDK of S3 loads with the first URL. Thread-safe. */
public final class Stores implements AutoCloseable {

    private static final Pattern URL = Pattern.compile("(?s)[a-zA-Z][a-zA-Z0-9]+://.*");

    private final S3Settings settings;
    private final FileOpener opener;
    private @Nullable S3Connection s3;

    public Stores(AbstractConfig settings) {
        this(settings, FileOpener.DISK);
    }

    public Stores(AbstractConfig settings, FileOpener opener) {
        this.settings = new S3Settings(settings);
        this.opener = opener;
    }

    /** Adds the settings of all stores. */
    public static ConfigDef define(ConfigDef definition) {
        return S3Settings.define(definition);
    }

    /**
     * Returns the location in a setting, absolute and normalized.
     *
     * @throws SettingException when it is neither a path nor the URL of a bucket
     */
    public Location locate(String setting, String text) {
        try {
            return URL.matcher(text).matches()
                    ? parse(text)
                    : new LocalFile(Path.of(text).toAbsolutePath().normalize());
        } catch (InvalidPathException e) {
            throw unmappable(setting, text);
        } catch (IllegalArgumentException e) {
            throw new SettingException(setting, Problem.from(e));
        }
    }

    /** Returns the location whose text this is. */
    public Location parse(String text) {
        return URL.matcher(text).matches() ? S3Location.parse(s3(), text) : new LocalFile(Path.of(text));
    }

    /** Returns the folder in a sink's setting. */
    public OutputStore output(String setting, String text) {
        Location folder = locate(setting, text);
        return folder instanceof LocalFile local
                ? new LocalOutput(local.path(), opener)
                : ((S3Location) folder).asOutput();
    }

    /** Returns the failure for a file name that has no text form. */
    public static SettingException unmappable(String setting, String name) {
        return new SettingException(
                setting,
                "the file name '" + name + "' has characters that are not in the system's charset "
                        + System.getProperty("sun.jnu.encoding")
                        + "; set LC_ALL=C.UTF-8 in the environment of the program, or rename the file");
    }

    private synchronized S3Connection s3() {
        if (s3 == null) {
            s3 = new S3Connection(settings);
        }
        return s3;
    }

    /** Also ends the requests that are under way. */
    @Override
    public synchronized void close() {
        if (s3 != null) {
            s3.close();
        }
    }
}
