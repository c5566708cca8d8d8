package dev.kelpfs.rpc;

import io.grpc.BindableService;
import io.grpc.MethodDescriptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A gRPC service whose methods are split by topic across several classes. Each call goes to the class that overrides
 * its method; methods that no class overrides return UNIMPLEMENTED.
 */
public final class SplitService implements BindableService {
    private final ServerServiceDefinition definition;

    /**
     * Combines the parts into one service.
     *
     * @param parts one or more subclasses of a service's generated base class
     * @throws IllegalArgumentException if two parts override the same method, or they belong to different services
     */
    public SplitService(List<? extends BindableService> parts) {
        List<ServerServiceDefinition> bound = new ArrayList<>();
        List<Set<String>> implemented = new ArrayList<>();
        for (BindableService part : parts) {
            bound.add(part.bindService());
            implemented.add(implementedMethods(part.getClass()));
        }
        ServerServiceDefinition first = bound.get(0);
        ServerServiceDefinition.Builder combined = ServerServiceDefinition.builder(first.getServiceDescriptor());
        for (MethodDescriptor<?, ?> method : first.getServiceDescriptor().getMethods()) {
            int owner = owner(parts, implemented, method);
            ServerMethodDefinition<?, ?> implementation = bound.get(owner).getMethod(method.getFullMethodName());
            if (implementation == null)
                throw new IllegalArgumentException(parts.get(owner).getClass() + " belongs to a different service");
            combined.addMethod(implementation);
        }
        definition = combined.build();
    }

    /** Returns the index of the part that implements a method, or 0 if none does. */
    private static int owner(
            List<? extends BindableService> parts, List<Set<String>> implemented, MethodDescriptor<?, ?> method) {
        String rpc = String.valueOf(method.getBareMethodName());
        String name = Character.toLowerCase(rpc.charAt(0)) + rpc.substring(1);
        int owner = -1;
        for (int i = 0; i < parts.size(); i++) {
            if (!implemented.get(i).contains(name)) continue;
            if (owner >= 0) {
                throw new IllegalArgumentException(method.getBareMethodName() + " is implemented by both "
                        + parts.get(owner).getClass() + " and " + parts.get(i).getClass() + "; remove one");
            }
            owner = i;
        }
        return Math.max(owner, 0);
    }

    /**
     * Returns the names of the methods that a class implements. Generated base classes inherit every method from an interface, so
     * any declaration in a class is an implementation.
     */
    private static Set<String> implementedMethods(Class<?> part) {
        Set<String> names = new HashSet<>();
        for (Method method : part.getMethods()) {
            if (!method.getDeclaringClass().isInterface()) names.add(method.getName());
        }
        return names;
    }

    @Override
    public ServerServiceDefinition bindService() {
        return definition;
    }
}
