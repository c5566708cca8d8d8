package dev.kelpfs.namespace.recovery;

import java.io.IOException;

/** Receives items one by one. May block. */
@FunctionalInterface
public interface ItemVisitor<T> {
    void visit(T item) throws IOException;
}
