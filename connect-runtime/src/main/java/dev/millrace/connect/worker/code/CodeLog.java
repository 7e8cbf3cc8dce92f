package dev.millrace.connect.worker.code;

import java.util.List;

/** The uploads and their pieces in the cluster. A write returns when it is durable. Any thread. */
interface CodeLog extends AutoCloseable {

    /** Receives pieces. */
    interface PieceReader {
        /** Returns whether more pieces are wanted. */
        boolean read(int piece, byte[] bytes);
    }

    /** Returns the present uploads. Creates nothing. */
    List<Upload> uploads();

    /** Creates the log if it is missing, and returns an offset that no later piece is below. */
    long prepare();

    void write(Upload upload);

    void writePiece(Upload upload, int piece, byte[] bytes);

    /** Passes on the stored pieces of an upload, in any order and perhaps repeated. */
    void readPieces(Upload upload, PieceReader reader);

    /** Removes the pieces, and then the upload. */
    void remove(Upload upload);

    @Override
    void close();
}
