package dev.kelpfs.tables;

/** The name of a table or view. Immutable. */
public record TableName(NamespaceName namespace, String name) {
    public String bucket() {
        return namespace.bucket();
    }

    boolean isValid() {
        return namespace.isValid() && NamespaceName.isValidName(name);
    }

    void requireValid() {
        if (!NamespaceName.isValidName(name)) throw NamespaceName.invalid(name, "");
        if (!namespace.isValid()) throw namespace.notFound();
    }

    @Override
    public String toString() {
        return namespace.levels().isEmpty() ? name : namespace + "." + name;
    }
}
