# @summary A reference to a resource or a class, or its text, as Hiera data has it: `Service[nginx]`.
type Discovery::Reference = Variant[Type[CatalogEntry], Pattern[/\A[A-Z][\w:]*\[.+\]\z/]]
