// The public types of `ClusterAccess` were released as part of this module.
@_exported import ClusterAccess

// Earlier names, so that released code still compiles. The compiler offers to replace them.

extension InterlockController.Configuration {
    @available(*, deprecated, renamed: "admissionProbePeriod")
    public var admissionTrialPeriod: Duration {
        get { admissionProbePeriod }
        set { admissionProbePeriod = newValue }
    }
}
