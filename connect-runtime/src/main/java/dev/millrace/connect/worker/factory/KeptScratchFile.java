package dev.millrace.connect.worker.factory;

import dev.millrace.connect.mirror.KeptScratch;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** The only file in a task's own folder. */
final class KeptScratchFile extends ScratchFile implements KeptScratch {

    private final Path path;
    private final Runnable useFolder;
    private boolean usesFolder;

    /** @param useFolder makes the folder, and keeps it while the task runs. Many tasks never need it */
    KeptScratchFile(Path folder, Runnable useFolder) {
        super(folder);
        this.path = folder.resolve("reading.rows");
        this.useFolder = useFolder;
    }

    @Override
    FileChannel create() throws IOException {
        if (!usesFolder) {
            useFolder.run();
            usesFolder = true;
        }
        return FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    }

    @Override
    public void reopen(long length) {
        close();
        try {
            open().truncate(length).position(length);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    @Override
    public void delete() {
        close();
        try {
            if (Files.exists(path)) {
                Files.delete(path);
            }
        } catch (IOException e) {
            throw failure(e);
        }
    }
}
