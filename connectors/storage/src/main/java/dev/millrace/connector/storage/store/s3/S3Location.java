package dev.millrace.connector.storage.store.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.connector.storage.store.FileId;
import dev.millrace.connector.storage.store.FileLook;
import dev.millrace.connector.storage.store.Location;
import dev.millrace.connector.storage.store.OutputStore;
import dev.millrace.rows.contract.problem.Code;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;

/** An object of a bucket, or the common beginning of keys. Immutable. */
public final class S3Location implements Location {

    private static final Pattern URL = Pattern.compile("(?s)(?i:s3)://([\\w.-]+)(?:/(.*?))?/*");

    /**
     * The answer of a listing, which saves a request for each entry.
     *
     * @param file null for a folder
     * @param children null unless the listing has had them
     */
    record Listed(@Nullable FileLook file, @Nullable List<Location> children) {}

    final S3Connection s3;
    final String bucket;
    final String key;
    private final String url;
    private final @Nullable Listed listed;

    private S3Location(S3Connection s3, String bucket, String key, @Nullable Listed listed) {
        this.s3 = s3;
        this.bucket = bucket;
        this.key = key;
        this.url = "s3://" + bucket + (key.isEmpty() ? "" : "/" + key);
        this.listed = listed;
    }

    /** @throws IllegalArgumentException for another URL. The message leaves it out, since it may have a password */
    public static Location parse(S3Connection s3, String url) {
        Matcher parts = URL.matcher(url);
        if (!parts.matches()) {
            throw Code.INVALID_SETTING
                    .of("expected a path, or s3://BUCKET/PATH; the address of a compatible store goes to {store.url}")
                    .inside(IllegalArgumentException::new);
        }
        return new S3Location(s3, parts.group(1), Objects.requireNonNullElse(parts.group(2), ""), null);
    }

    public OutputStore asOutput() {
        return new S3Output(this);
    }

    S3Location withKey(String other, @Nullable Listed answer) {
        return new S3Location(s3, bucket, other, answer);
    }

    /** Returns the beginning of the keys in this folder. */
    String prefix() {
        return key.isEmpty() ? "" : key + "/";
    }

    <T> T call(Function<S3Client, T> request) throws IOException {
        return s3.call(this, request);
    }

    @Override
    public String name() {
        return key.substring(key.lastIndexOf('/') + 1);
    }

    @Override
    public boolean nameMatches(PathMatcher matcher) {
        return matcher.matches(Path.of(name().replace('\0', ' '))); // A key may have NUL, but no path.
    }

    @Override
    public @Nullable Location parent() {
        return key.isEmpty() ? null : withKey(key.substring(0, Math.max(0, key.lastIndexOf('/'))), null);
    }

    @Override
    public S3Location resolve(String relative) {
        return withKey(prefix() + relative, null);
    }

    @Override
    public boolean isRemote() {
        return true;
    }

    @Override
    public boolean isFile() throws IOException {
        return listed == null ? !key.isEmpty() && S3Objects.exists(this) : listed.file() != null;
    }

    @Override
    public boolean isFolder() throws IOException {
        return listed == null ? S3Listing.hasKeys(this) || key.isEmpty() : listed.file() == null;
    }

    @Override
    public boolean exists() throws IOException {
        return isFolder() || isFile();
    }

    @Override
    public boolean isReadable() {
        return true;
    }

    @Override
    public Optional<String> problemAsTarget() {
        return Optional.empty();
    }

    @Override
    public List<Location> children() throws IOException {
        if (listed != null && listed.file() != null) {
            return List.of();
        }
        return listed == null || listed.children() == null ? S3Listing.children(this) : listed.children();
    }

    @Override
    public List<Location> foldersBelow() throws IOException {
        return S3Listing.foldersBelow(this);
    }

    @Override
    public FileLook look() throws IOException {
        if (listed != null && listed.file() != null) {
            return listed.file();
        }
        return lookOf(S3Objects.head(this));
    }

    FileLook lookOf(HeadObjectResponse head) {
        return lookOf(head.contentLength(), head.lastModified(), head.eTag());
    }

    /** Listings may have milliseconds, which headers lack. Objects are never renamed, so the id has the key. */
    FileLook lookOf(long bytes, Instant modified, @Nullable String etag) {
        FileTime time = FileTime.from(modified.truncatedTo(ChronoUnit.SECONDS));
        String version = url + "\n" + String.valueOf(etag).replace("\"", "");
        var id = new FileId(
                UUID.nameUUIDFromBytes(version.getBytes(UTF_8)).toString(), time.to(TimeUnit.NANOSECONDS), true);
        return new FileLook(withKey(key, null), bytes, time, id);
    }

    @Override
    public SeekableByteChannel open() throws IOException {
        return new S3Download(this);
    }

    @Override
    public void createEmpty() throws IOException {
        S3Objects.put(this, new byte[0], request -> {});
    }

    @Override
    public void write(InputStream contents) throws IOException {
        S3Objects.write(this, contents);
    }

    @Override
    public void deleteIfExists() throws IOException {
        call(client -> client.deleteObject(request -> request.bucket(bucket).key(key)));
    }

    @Override
    public void delete(FileLook read) throws IOException {
        new ReadObject(this, read).delete();
    }

    @Override
    public Location moveTo(Location folder, FileLook read) throws IOException {
        return new ReadObject(this, read).moveTo((S3Location) folder);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof S3Location location && url.equals(location.url);
    }

    @Override
    public int hashCode() {
        return url.hashCode();
    }

    @Override
    public String toString() {
        return url;
    }
}
