package dev.millrace.connect.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.rows.contract.problem.Code;
import jakarta.ws.rs.Path;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import org.jboss.resteasy.core.SynchronousDispatcher;
import org.jboss.resteasy.mock.MockDispatcherFactory;
import org.jboss.resteasy.mock.MockHttpRequest;
import org.jboss.resteasy.mock.MockHttpResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonErrorMapperTest {

    private final SynchronousDispatcher server = (SynchronousDispatcher) MockDispatcherFactory.createDispatcher();

    JsonErrorMapperTest() {
        var worker = new ConnectWorker(WorkerConfig.of(Map.of("bootstrap.servers", "127.0.0.1:1")));
        for (Object resource : ConnectResources.of(worker)) {
            if (resource.getClass().isAnnotationPresent(Path.class)) {
                server.getRegistry().addSingletonResource(resource);
            } else {
                server.getProviderFactory().registerProviderInstance(resource);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            POST | /connectors | no json
            POST | /connectors | []
            POST | /connectors | {"nome": "x"}
            POST | /connectors | {"name": "x", "config": {"a": {}}}
            PUT | /connectors/x/config | []
            PUT | /connector-plugins/x/config/validate | {"a": []}
            PATCH | /connectors/x/offsets | {"offset": []}
            """)
    void a_body_of_the_wrong_form_is_answered_with_the_json_of_every_other_error(
            String method, String path, String body) throws Exception {
        var response = new MockHttpResponse();
        server.invoke(
                MockHttpRequest.create(method, path)
                        .contentType("application/json")
                        .content(body.getBytes(StandardCharsets.UTF_8)),
                response);

        assertThat(response.getStatus()).isEqualTo(400);
        JsonNode error = new ObjectMapper().readTree(response.getContentAsString());
        assertThat(error.get("error_code").intValue()).isEqualTo(400);
        assertThat(error.get("message").textValue()).startsWith("The body is no JSON of the expected form: ");
    }

    @Test
    void an_error_has_its_code_in_a_header() {
        var refused = RequestRefusedException.badRequest("timed out").as(Code.ACCESS_DENIED);
        var late = new IllegalStateException("any words", new TimeoutException());

        assertThat(ErrorMapper.answer(refused).getHeaderString("Millrace-Problem"))
                .isEqualTo("ACCESS_DENIED");
        assertThat(ErrorMapper.answer(late).getHeaderString("Millrace-Problem")).isEqualTo("STALLED");
    }
}
