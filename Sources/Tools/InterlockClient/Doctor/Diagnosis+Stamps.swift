import JSON

extension Diagnosis {
    static func stamps(_ configuration: JSONValue?, answer: AdmissionProbe.Answer, isOwnCertificate: Bool)
        -> [DoctorFinding]
    {
        [stamps(configuration ?? [:], answers: answer == .holds, timeLeft: nil, port: nil)]
    }
}

extension ControllerDeployment {
    var hasOwnCertificate: Bool { mountedCertificate?.isOptional == false }
}
