package dev.millrace.connect.worker.code;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A code log in memory. */
final class MemoryCodeLog implements CodeLog {

    final Map<String, Upload> uploads = new HashMap<>();
    final Map<String, Map<Integer, byte[]>> pieces = new HashMap<>();
    boolean failsToRemove;

    @Override
    public List<Upload> uploads() {
        return List.copyOf(uploads.values());
    }

    @Override
    public long prepare() {
        return 0;
    }

    @Override
    public void write(Upload upload) {
        uploads.put(upload.id(), upload);
    }

    @Override
    public void writePiece(Upload upload, int piece, byte[] bytes) {
        pieces.computeIfAbsent(upload.id(), id -> new LinkedHashMap<>()).put(piece, bytes);
    }

    @Override
    public void readPieces(Upload upload, PieceReader reader) {
        for (var piece : pieces.getOrDefault(upload.id(), Map.of()).entrySet()) {
            if (!reader.read(piece.getKey(), piece.getValue())) {
                return;
            }
        }
    }

    @Override
    public void remove(Upload upload) {
        pieces.remove(upload.id());
        if (failsToRemove) {
            throw new IllegalStateException("The brokers are gone");
        }
        uploads.remove(upload.id());
    }

    @Override
    public void close() {}
}
