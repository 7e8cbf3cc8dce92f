package dev.millrace.streams.differential;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.streams.processor.ConnectedStoreProvider;

/**
 * Implements an interface of this library with Kafka Streams' interface of the same name, or the reverse. So a topology is written once, and a
 * method whose name or parameters differ from Kafka's fails.
 */
record Bridge(Object target, Class<?> targetType) implements InvocationHandler {

    static <T> T of(Object target, Class<?> targetType, Class<T> wanted) {
        return wanted.cast(Proxy.newProxyInstance(
                wanted.getClassLoader(), new Class<?>[] {wanted}, new Bridge(target, targetType)));
    }

    @Override
    public Object invoke(Object proxy, Method called, Object[] given) throws Throwable {
        if (called.getDeclaringClass() == ConnectedStoreProvider.class) {
            return InvocationHandler.invokeDefault(proxy, called, given);
        }
        Object[] arguments = given == null ? new Object[0] : given.clone();
        Method method = counterpart(called, arguments);
        boolean intoKafka = targetType.getName().startsWith("org.apache.");
        for (int index = 0; index < arguments.length; index++) {
            arguments[index] = convert(
                    arguments[index], called.getParameterTypes()[index], method.getParameterTypes()[index], intoKafka);
        }
        try {
            return convert(
                    method.invoke(target, arguments), method.getReturnType(), called.getReturnType(), !intoKafka);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private Method counterpart(Method called, Object[] arguments) {
        return Stream.concat(Arrays.stream(targetType.getMethods()), Arrays.stream(Object.class.getMethods()))
                .filter(method ->
                        method.getName().equals(called.getName()) && method.getParameterCount() == arguments.length)
                .filter(method -> IntStream.range(0, arguments.length)
                        .allMatch(index -> fits(
                                arguments[index],
                                called.getParameterTypes()[index],
                                method.getParameterTypes()[index])))
                .findFirst()
                .orElseThrow(() -> new AssertionError(targetType + " has no counterpart of " + called));
    }

    private static boolean fits(Object argument, Class<?> declared, Class<?> wanted) {
        return declared.getSimpleName().equals(wanted.getSimpleName())
                || wanted.isInstance(KafkaValues.toKafka(argument));
    }

    private static Object convert(Object value, Class<?> declared, Class<?> wanted, boolean intoKafka) {
        if (value == null || wanted.isPrimitive()) {
            return value;
        }
        if (Proxy.isProxyClass(value.getClass()) && Proxy.getInvocationHandler(value) instanceof Bridge bridge) {
            return bridge.target;
        }
        Object converted = intoKafka ? KafkaValues.toKafka(value) : KafkaValues.fromKafka(value);
        return wanted.isInstance(converted) ? converted : of(value, declared, wanted);
    }
}
