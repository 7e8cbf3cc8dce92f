package dev.millrace.connect.worker.code;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.InstantSource;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves artifacts between clients, the cluster and the disk, one piece at a time. The steps of an upload may go to different
 * workers. Any thread.
 */
final class StoredCode {

    private static final Logger LOG = LoggerFactory.getLogger(StoredCode.class);

    private final CodeLog log;
    private final Supplier<CodeCache> cache;
    private final InstantSource clock;

    /** The files that this worker has given to class loaders. */
    private final Map<String, Path> loaded = new ConcurrentHashMap<>();

    /** Spares each piece a look-up, which may reach a broker that does not know the new topic yet. */
    private volatile List<Upload> known = List.of();

    StoredCode(CodeLog log, Supplier<CodeCache> cache, InstantSource clock) {
        this.log = log;
        this.cache = cache;
        this.clock = clock;
    }

    /** Returns the digests that a deployment must upload first. */
    List<String> toUpload(List<String> digests) {
        return without(digests, upload -> Retention.isFresh(upload, clock.millis()));
    }

    /** @throws CodeException when the cluster lacks an artifact */
    void requireStored(List<String> digests) {
        without(digests, upload -> true).stream().findFirst().ifPresent(digest -> {
            throw missing(digest);
        });
    }

    private List<String> without(List<String> digests, Predicate<Upload> counts) {
        Set<String> stored = read().stream()
                .filter(Upload::complete)
                .filter(counts)
                .map(Upload::digest)
                .collect(Collectors.toSet());
        return digests.stream()
                .distinct()
                .filter(digest -> !stored.contains(digest))
                .toList();
    }

    /** Returns the id of a new upload. Its record precedes its pieces, so the pieces of an abandoned one are found. */
    String begin(String digest, long sizeBytes) {
        var upload = new Upload(UUID.randomUUID().toString(), digest, sizeBytes, log.prepare(), false, clock.millis());
        log.write(upload);
        known = List.of(upload);
        return upload.id();
    }

    void add(String id, int piece, byte[] bytes) {
        Upload upload = find(id, known).orElseGet(() -> require(id));
        if (upload.complete() || piece < 0 || piece >= upload.pieces() || bytes.length != upload.pieceBytes(piece)) {
            throw new CodeException(
                    400,
                    "upload " + id + " takes no piece " + piece + " of " + bytes.length + " bytes: cut its "
                            + upload.sizeBytes() + " bytes into pieces of " + Upload.PIECE_BYTES
                            + ", and send them before it is completed");
        }
        log.writePiece(upload, piece, bytes);
    }

    /** Reads the pieces back, and makes the artifact available if they match its digest. */
    void complete(String id) {
        Upload upload = require(id);
        download(upload);
        log.write(upload.usedAt(clock.millis()));
        known = List.of();
    }

    private Upload require(String id) {
        return find(id, read())
                .orElseThrow(() -> new CodeException(404, "upload " + id + " is unknown or too old: begin it again"));
    }

    private Optional<Upload> find(String id, List<Upload> uploads) {
        return uploads.stream()
                .filter(upload -> upload.id().equals(id) && Retention.isFresh(upload, clock.millis()))
                .findFirst();
    }

    /** Returns an artifact on this worker's disk. Tasks that start together wait for one download. */
    synchronized Path file(String digest) {
        try {
            Path file = cache.get()
                    .find(digest)
                    .orElseGet(() -> downloadAnyCopy(digest))
                    .path();
            loaded.put(digest, file);
            return file;
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    private CodeCache.Entry downloadAnyCopy(String digest) {
        CodeException failure = missing(digest);
        for (Upload upload : read().stream().sorted(Upload.NEWEST_FIRST).toList()) {
            if (upload.complete() && upload.digest().equals(digest)) {
                try {
                    return download(upload);
                } catch (CodeException e) {
                    LOG.warn("A damaged copy of code is withdrawn: upload={} error={}", upload.id(), e.getMessage());
                    log.write(upload.withdrawn()); // The next deployment then uploads it.
                    failure = e;
                }
            }
        }
        throw failure;
    }

    private CodeCache.Entry download(Upload upload) {
        try {
            return cache.get().put(upload.digest(), file -> {
                if (!assemble(upload, file) || !Digests.of(file).equals(upload.digest())) {
                    throw new CodeException(
                            400,
                            "the stored pieces of the code " + Digests.abbreviate(upload.digest())
                                    + " don't match its digest: upload it again with millrace apply");
                }
            });
        } catch (IOException e) {
            throw unwritable(e);
        } catch (UncheckedIOException e) {
            throw unwritable(e.getCause());
        }
    }

    /** Returns whether all pieces were found. */
    private boolean assemble(Upload upload, Path file) throws IOException {
        var absent = new BitSet();
        absent.set(0, upload.pieces());
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            log.readPieces(upload, (piece, bytes) -> {
                if (absent.get(piece)) {
                    write(channel, (long) piece * Upload.PIECE_BYTES, ByteBuffer.wrap(bytes));
                    absent.clear(piece);
                }
                return !absent.isEmpty();
            });
        }
        return absent.isEmpty();
    }

    private static void write(FileChannel channel, long position, ByteBuffer bytes) {
        try {
            while (bytes.hasRemaining()) {
                channel.write(bytes, position + bytes.position());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Removes the expired uploads, and renews those in use.
     *
     * @param configs reads the texts that may name code
     */
    void collect(Supplier<List<String>> configs) throws IOException {
        long nowMs = clock.millis();
        List<Upload> uploads = read();
        Set<String> named = configs.get().stream().flatMap(Digests::in).collect(Collectors.toSet());
        Retention retention = Retention.decide(uploads, named, nowMs);
        retention.renewed().forEach(upload -> log.write(upload.usedAt(nowMs)));
        for (Upload upload : retention.expired()) {
            log.write(upload.withdrawn()); // A crash must not leave a complete upload without its pieces.
            log.remove(upload);
            LOG.info("Removed unused code: digest={} bytes={}", upload.digest(), upload.sizeBytes());
        }
        loaded.keySet().retainAll(named);
        loaded.values().removeIf(Files::notExists);
        for (Path file : loaded.values()) {
            cache.get().touch(file);
        }
    }

    private List<Upload> read() {
        List<Upload> uploads = log.uploads();
        known = uploads;
        return uploads;
    }

    private static CodeException missing(String digest) {
        return new CodeException(
                404,
                "the code " + Digests.abbreviate(digest)
                        + " is not in the cluster: deploy the job with millrace apply");
    }

    private static ConnectException unwritable(@Nullable IOException cause) {
        return new ConnectException(
                "Code can't be cached on this worker (" + cause
                        + "): make room, or set XDG_CACHE_HOME to another folder",
                cause);
    }
}
