package dev.millrace.connector.files;

import dev.millrace.connector.contract.TcpProxy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** An empty folder for a contract: on the disk, or in a bucket behind a proxy. */
record Place(String folder, Map<String, String> direct, Map<String, String> tested, TcpProxy proxy)
        implements AutoCloseable {

    static Place local(Path folder) {
        return new Place(folder.toString(), Map.of(), Map.of(), null);
    }

    static Place bucket() throws IOException {
        var proxy = new TcpProxy(S3Server.PORT);
        Map<String, String> impatient =
                new Worker(S3Server.settings(proxy.port())).settings("s3.timeout.ms", 1000, "s3.part.retries", 0);
        return new Place(
                "s3://" + S3Server.newBucket() + "/folder", S3Server.settings(S3Server.PORT), impatient, proxy);
    }

    @Override
    public void close() throws IOException {
        if (proxy != null) {
            proxy.close();
        }
    }
}
