package dev.millrace.connector.storage.store.s3;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;

/** Receives the XML of an answer before the SDK parses it. The SDK would not retry a request whose connection drops during the parsing. */
final class WholeAnswers implements ExecutionInterceptor {

    @Override
    public Optional<InputStream> modifyHttpResponseContent(
            Context.ModifyHttpResponse answer, ExecutionAttributes attributes) {
        boolean isObject = answer.request() instanceof GetObjectRequest
                && answer.httpResponse().isSuccessful();
        return isObject ? answer.responseBody() : answer.responseBody().map(WholeAnswers::receive);
    }

    private static InputStream receive(InputStream body) {
        try (body) {
            return new ByteArrayInputStream(body.readAllBytes());
        } catch (IOException e) {
            throw RetryableException.create("the answer is incomplete", e);
        }
    }
}
