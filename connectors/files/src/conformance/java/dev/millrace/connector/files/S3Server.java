package dev.millrace.connector.files;

import static org.awaitility.Awaitility.await;

import dev.millrace.testing.FreePorts;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.common.utils.Utils;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.MultipartUpload;
import software.amazon.awssdk.services.s3.model.S3Object;

/** One MinIO on loopback for all tests of this JVM. Needs the program {@code minio} on the path. */
final class S3Server {

    static final int PORT = FreePorts.next();

    private static final String USER = "tester";
    private static final String PASSWORD = "tester-password";

    static final S3Client CLIENT = start();

    private S3Server() {}

    /** Returns the settings for this server, or for a proxy before it. */
    static Map<String, String> settings(int port) {
        return Map.of(
                "store.url",
                "http://127.0.0.1:" + port,
                "s3.region",
                "us-east-1",
                "aws.access.key.id",
                USER,
                "aws.secret.access.key",
                PASSWORD,
                "s3.retry.backoff.ms",
                "10");
    }

    static String newBucket() {
        String name = UUID.randomUUID().toString();
        CLIENT.createBucket(request -> request.bucket(name));
        return name;
    }

    static void put(String bucket, String key, String text) {
        CLIENT.putObject(request -> request.bucket(bucket).key(key), RequestBody.fromString(text));
    }

    /** Returns the keys without those of manifests. */
    static List<String> keys(String bucket) {
        return CLIENT.listObjectsV2Paginator(request -> request.bucket(bucket)).contents().stream()
                .map(S3Object::key)
                .filter(key -> !key.endsWith(".properties"))
                .toList();
    }

    static List<MultipartUpload> uploads(String bucket) {
        return CLIENT.listMultipartUploads(request -> request.bucket(bucket)).uploads();
    }

    private static S3Client start() {
        File folder = new File("target/minio-" + UUID.randomUUID()).getAbsoluteFile();
        var command = new ProcessBuilder(
                        "minio",
                        "server",
                        "--quiet",
                        "--certs-dir",
                        folder + "/certs",
                        "--address",
                        "127.0.0.1:" + PORT,
                        folder + "/data")
                .redirectErrorStream(true)
                .redirectOutput(new File("target/minio-" + PORT + ".log"));
        command.environment()
                .putAll(Map.of(
                        "MINIO_ROOT_USER",
                        USER,
                        "MINIO_ROOT_PASSWORD",
                        PASSWORD,
                        "MINIO_UPDATE",
                        "off",
                        "MINIO_BROWSER",
                        "off"));
        try {
            Process server = command.start();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                server.destroyForcibly().onExit().join();
                Utils.closeQuietly(() -> Utils.delete(folder), "the data of MinIO");
            }));
        } catch (IOException e) {
            throw new UncheckedIOException("minio can't be started: put conda-forge's minio-server on the PATH", e);
        }
        S3Client client = S3Client.builder()
                .endpointOverride(URI.create("http://127.0.0.1:" + PORT))
                .region(Region.US_EAST_1)
                .forcePathStyle(true)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(USER, PASSWORD)))
                .build();
        await().pollInSameThread()
                .ignoreExceptionsInstanceOf(SdkException.class)
                .until(() -> client.listBuckets().buckets().isEmpty());
        return client;
    }
}
