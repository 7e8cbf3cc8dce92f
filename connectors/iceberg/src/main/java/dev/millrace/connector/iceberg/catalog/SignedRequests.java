package dev.millrace.connector.iceberg.catalog;

import dev.millrace.connector.storage.Stores;
import dev.millrace.connector.storage.store.s3.S3Connection;
import dev.millrace.connector.storage.store.s3.S3Settings;
import dev.millrace.rows.contract.problem.Code;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.iceberg.rest.HTTPHeaders;
import org.apache.iceberg.rest.HTTPRequest;
import org.apache.iceberg.rest.ImmutableHTTPRequest;
import org.apache.iceberg.rest.RESTClient;
import org.apache.iceberg.rest.auth.AuthManager;
import org.apache.iceberg.rest.auth.AuthProperties;
import org.apache.iceberg.rest.auth.AuthSession;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.http.auth.spi.signer.SignedRequest;
import software.amazon.awssdk.utils.SdkAutoCloseable;

/** Signs the requests to a REST catalog with AWS's Signature Version 4. It takes the properties of Iceberg's own module for AWS, and the keys for S3. */
public final class SignedRequests implements AuthManager {

    private static final String ENABLED = "rest.sigv4-enabled";
    private static final String SERVICE = "rest.signing-name";
    private static final String REGION = "rest.signing-region";

    /** Our settings by Iceberg's properties. */
    private static final Map<String, String> SETTINGS = Map.of(
            "rest.access-key-id",
            Storage.KEY_ID,
            "rest.secret-access-key",
            "aws.secret.access.key",
            "rest.session-token",
            "aws.session.token",
            REGION,
            "s3.region");

    /** Iceberg calls it with the catalog's name. */
    public SignedRequests(String catalog) {}

    /** Has the client use this class, if its properties ask for signatures. */
    static void configure(Map<String, String> properties, Map<String, String> given) {
        if (Boolean.parseBoolean(properties.remove(ENABLED))
                || AuthProperties.AUTH_TYPE_SIGV4.equalsIgnoreCase(properties.get(AuthProperties.AUTH_TYPE))) {
            properties.put(AuthProperties.AUTH_TYPE, SignedRequests.class.getName());
            boolean hasOwnKey = properties.containsKey("rest.access-key-id");
            SETTINGS.forEach((property, setting) -> {
                if (!hasOwnKey || property.equals(REGION)) {
                    properties.computeIfAbsent(property, missing -> given.get(setting));
                }
            });
        }
    }

    @Override
    public AuthSession catalogSession(RESTClient client, Map<String, String> properties) {
        Map<String, String> settings = new HashMap<>();
        SETTINGS.forEach((property, setting) -> settings.computeIfAbsent(setting, missing -> properties.get(property)));
        var aws = new S3Settings(new AbstractConfig(Stores.define(new ConfigDef()), settings, false));
        return new Session(
                S3Connection.credentials(aws),
                S3Connection.region(aws).id(),
                properties.getOrDefault(SERVICE, "execute-api"));
    }

    @Override
    public void close() {}

    private record Session(AwsCredentialsProvider keys, String region, String service) implements AuthSession {

        @Override
        public HTTPRequest authenticate(HTTPRequest request) {
            SdkHttpRequest.Builder plain = SdkHttpRequest.builder()
                    .uri(request.requestUri())
                    .method(SdkHttpMethod.fromValue(request.method().name()));
            request.headers().entries().forEach(header -> plain.appendHeader(header.name(), header.value()));
            SignedRequest signed = AwsV4HttpSigner.create()
                    .sign(each -> each.identity(currentKey())
                            .request(plain.build())
                            .payload(ContentStreamProvider.fromUtf8String(
                                    Objects.requireNonNullElse(request.encodedBody(), "")))
                            .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, service)
                            .putProperty(AwsV4HttpSigner.REGION_NAME, region));
            Map<String, String> headers = new HashMap<>();
            signed.request().forEachHeader((name, values) -> headers.put(name, String.join(",", values)));
            return ImmutableHTTPRequest.builder()
                    .from(request)
                    .headers(HTTPHeaders.of(headers))
                    .build();
        }

        private AwsCredentials currentKey() {
            try {
                return keys.resolveCredentials();
            } catch (SdkClientException e) {
                throw Code.ACCESS_DENIED
                        .of(
                                "no key of AWS is found to sign the catalog's requests; set {aws.access.key.id} and {aws.secret.access.key}")
                        .toException(e);
            }
        }

        @Override
        public void close() {
            if (keys instanceof SdkAutoCloseable refreshing) {
                refreshing.close();
            }
        }
    }
}
