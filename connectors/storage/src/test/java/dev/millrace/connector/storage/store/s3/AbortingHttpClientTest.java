package dev.millrace.connector.storage.store.s3;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;

class AbortingHttpClientTest {

    private final SdkHttpClient client = new AbortingHttpClient(new ClosedWhileConnecting());

    @Test
    void aborts_a_request_that_has_no_socket_yet() {
        ExecutableHttpRequest request =
                client.prepareRequest(HttpExecuteRequest.builder().build());

        assertThatThrownBy(request::call).hasMessage("aborted");
    }

    private final class ClosedWhileConnecting implements SdkHttpClient, ExecutableHttpRequest {
        private boolean isAborted;

        @Override
        public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
            return this;
        }

        @Override
        public HttpExecuteResponse call() throws IOException {
            client.close();
            throw new IOException(isAborted ? "aborted" : "timed out");
        }

        @Override
        public void abort() {
            isAborted = true;
        }

        @Override
        public void close() {}
    }
}
